// LogReserve is disk space that a database keeps for its write-ahead log, so that it can be written
// and opened while the disk is full.
//
//     FILE-wal   | written | allocated behind the end |    for this process
//     reserve    | allocated behind the end |              becomes FILE-wal of the next process
//
// The space is never given back in order to use it: whatever fills the disk would take it first.
// SQLite removes its log when it closes the database, which is why there is a second file.
//
// A file system without fallocate(2) has no reserve.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class LogReserve {
 public:
  // `bytes` is for both files. It is cut to a sixteenth of the disk. With 0 nothing is done.
  LogReserve(const std::string& database, std::uint64_t bytes);

  // Must be called before the database is opened. True: the disk is full, and the log is in place.
  [[nodiscard]] bool use_if_full() const;
  // Allocates what is missing, as far as the disk allows. The database must be open.
  void renew();

  // Of each file.
  [[nodiscard]] std::int64_t bytes() const { return bytes_; }
  // The next process would find no reserve.
  [[nodiscard]] bool spent() const { return bytes_ > 0 && !has_spare_; }

 private:
  bool allocate(const Descriptor& file);

  std::string folder_;
  std::string log_path_;
  Descriptor log_;
  std::int64_t bytes_;
  bool has_spare_ = false;
};

}  // namespace meseta
