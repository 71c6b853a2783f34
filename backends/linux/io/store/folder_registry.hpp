// FolderRegistry is the registry in the work folder of the masters: a SQLite database.
//
// Masters of earlier releases can take turns with this one. They know two of the entries, as files
// (entry_files.hpp). Such an entry counts in the database from its first put() until one of those
// masters leads, and its file is a copy. At other times the file counts.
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
    std::uint32_t replaced = 0;  // See registry_file.hpp.
    std::string next_lock;  // The file that a master makes before it takes a copy of the database.
    RecordLogOptions log;
    Registry::Options limits;
    // It is compacted when it has grown by this and by its own size.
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
  std::unique_ptr<RecordLog> log_;  // Null before the claim.
  std::uint32_t encoding_ = kEncoding;
  Epoch epoch_;

  std::mutex mutex_;
  std::atomic<std::int64_t> record_bytes_ = 0;
  std::int64_t compacted_bytes_ = 0;
  std::atomic<std::size_t> entry_bytes_ = 0;
  std::map<std::string, std::size_t> entry_sizes_;
};

}  // namespace meseta
