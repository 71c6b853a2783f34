// FolderRegistry is the registry in the work folder of the masters: a SQLite database, and a file
// NAME.saved for each of the entries `acls` and `whitelist`.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/store/record_log.hpp"
#include "backends/linux/store/registry_store.hpp"

namespace meseta {

class FolderRegistry final : public RegistryStore {
 public:
  struct Options {
    std::string folder;
    std::uint32_t replaced = 0;  // See registry_file.hpp.
    RecordLogOptions log;
  };

  explicit FolderRegistry(Options options) : options_(std::move(options)) {}

  [[nodiscard]] Result<RegistryContent> claim(const Claimant& claimant) override;
  [[nodiscard]] Result<void> append(std::span<const std::string> records, Epoch epoch) override {
    return log_->append(records, epoch);
  }
  [[nodiscard]] Result<void> put(std::span<const EntryChange> changes) override;
  [[nodiscard]] std::uint32_t encoding() const override { return log_->encoding(); }
  [[nodiscard]] const std::string& path() const override { return log_->path(); }

 private:
  Options options_;
  std::unique_ptr<RecordLog> log_;  // Null before the claim.
};

}  // namespace meseta
