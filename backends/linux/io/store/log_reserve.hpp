// LogReserve preallocates disk space for the write-ahead log of a SQLite database, so that the
// database can still be opened and written when the disk is full.
//
//     FILE-wal   | written | allocated beyond the end |    used by this process
//     reserve    | allocated beyond the end |              becomes FILE-wal of the next process
//
// The space is never freed before it is used, because whatever is filling the disk would take it
// first. The second file is needed because SQLite removes its log when it closes the database.
//
// On a file system without fallocate(2), no space is reserved.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class LogReserve {
 public:
  // `bytes` is the total to reserve for both files, and is capped at a sixteenth of the disk. If it
  // is 0, nothing is reserved.
  LogReserve(const std::string& database, std::uint64_t bytes);

  // If the disk is full, makes the reserve file the database's log, unless a log already exists.
  // Returns true if space is reserved and the disk is full. Must be called before the database is
  // opened.
  [[nodiscard]] bool use_if_full() const;
  // Refills the reserved space of both files, as far as the disk allows. The database must be open.
  void replenish();

  // Returns the number of bytes that are reserved for each of the two files.
  [[nodiscard]] std::int64_t bytes() const { return bytes_; }
  // Returns true if the reserve file is not allocated, so that the next process would find no
  // reserve.
  [[nodiscard]] bool is_used_up() const { return bytes_ > 0 && !has_spare_; }

 private:
  bool allocate(const Descriptor& file);

  std::string folder_;
  std::string log_path_;
  Descriptor log_;
  std::int64_t bytes_;
  bool has_spare_ = false;
};

}  // namespace meseta
