#include "backends/linux/store/folder_registry.hpp"

#include <filesystem>
#include <system_error>

#include "backends/linux/os/durable_file.hpp"
#include "backends/linux/os/read_file.hpp"
#include "backends/linux/store/registry_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<RegistryContent> FolderRegistry::claim(const Claimant& claimant) {
  const auto file = registry_file(options_.folder, options_.replaced);
  TRY(file);
  auto opened = RecordLog::open(*file, options_.log);
  TRY(opened);
  log_ = *std::move(opened);
  const auto failed = [&](const Refusal& why) { return refuse(*file + ": " + why.message); };
  auto records = log_->read();
  if (!records) return failed(records.error());
  const auto stored = log_->cluster();
  if (!stored) return failed(stored.error());
  const auto identity = next_identity({.id = *stored}, records->empty(), claimant, *file);
  TRY(identity);
  const auto epoch = log_->raise_epoch(identity->epoch);
  if (!epoch) return failed(epoch.error());
  if (*stored != identity->id) {
    if (auto done = log_->set_cluster(identity->id); !done) return failed(done.error());
  }
  RegistryContent content{{identity->id, *epoch}, log_->encoding(), *std::move(records)};
  for (const char* const name : {"acls", "whitelist"}) {
    const std::string path = options_.folder + "/" + name + ".saved";
    std::error_code error;
    if (!std::filesystem::exists(path, error) && !error) continue;
    const auto text = read_file(path);
    if (!text) return refuse(path + ": cannot be read; remove the file to use the flag instead");
    content.entries[name] = *text;
  }
  return content;
}

Result<void> FolderRegistry::put(std::span<const EntryChange> changes) {
  for (const EntryChange& change : changes) {
    const std::string path = options_.folder + "/" + change.name + ".saved";
    if (change.value) {
      TRY(write_durably(path, *change.value));
    } else if (std::error_code error; !std::filesystem::remove(path, error) && error) {
      return refuse(path + ": " + error.message());
    }
  }
  return {};
}

}  // namespace meseta
