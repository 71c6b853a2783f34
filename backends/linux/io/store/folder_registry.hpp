// FolderRegistry stores the registry as a SQLite database in the masters' work folder.
//
// Masters of earlier releases can take turns as leader with masters of this release. They know only
// two of the registry's entries, and keep them in files (see entry_files.hpp). For such an entry,
// the database is authoritative from the entry's first put() until a master of an earlier release
// leads, and the file is only a copy. At all other times, the file is authoritative.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "backends/linux/io/store/record_log.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "engine/registry/registry.hpp"

namespace meseta {

class FolderRegistry final : public RegistryStore {
 public:
  struct Options {
    std::string folder;
    // The number of leaders that were replaced while they hung. It selects the database file (see
    // registry_file.hpp).
    std::uint32_t replaced = 0;
    // The path of the lock file that this master's successor creates before it copies the database.
    std::string next_lock;
    RecordLogOptions log;
    Registry::Options limits;
    // The records are compacted when they reach twice their size after the last compaction, plus
    // this many bytes.
    std::int64_t growth_bytes_min = 1 << 20;
  };

  explicit FolderRegistry(Options options) : options_(std::move(options)) {}

  [[nodiscard]] Result<RegistryContent> claim(const Claimant& claimant) override;
  [[nodiscard]] Result<void> append(std::span<const std::string> records, Epoch epoch) override;
  [[nodiscard]] Result<void> put(std::span<const EntryChange> changes) override;
  [[nodiscard]] std::uint64_t bytes() const override;
  [[nodiscard]] Result<RegistryContent> read() override;
  [[nodiscard]] Result<void> replace(const RegistryContent& content) override;
  [[nodiscard]] Result<void> mark_moved(const std::string& to, Epoch epoch) override;
  [[nodiscard]] std::uint32_t encoding() const override { return encoding_; }
  [[nodiscard]] const std::string& path() const override { return path_; }

 private:
  [[nodiscard]] Result<void> open(RecordLogOptions options);
  [[nodiscard]] Result<void> check_still_here() const;
  [[nodiscard]] Result<void> check_no_successor() const;
  [[nodiscard]] Result<void> begin_epoch(const Claimant& claimant);
  [[nodiscard]] Result<void> write(const RecordLog::Edit& edit, std::span<const EntryChange> files);
  [[nodiscard]] Result<void> compact();
  void count_entry(const std::string& name, std::size_t bytes);

  const Options options_;
  std::string path_ = options_.folder;
  std::unique_ptr<RecordLog> log_;  // The open database. Null before claim() has been called.
  std::uint32_t encoding_ = kEncoding;
  Epoch epoch_;

  std::mutex mutex_;
  std::atomic<std::int64_t> record_bytes_ = 0;
  std::int64_t compacted_bytes_ = 0;
  std::atomic<std::size_t> entry_bytes_ = 0;
  std::map<std::string, std::size_t> entry_sizes_;
};

}  // namespace meseta
