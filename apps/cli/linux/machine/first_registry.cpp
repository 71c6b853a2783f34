#include "cli/linux/machine/first_registry.hpp"

#include <unistd.h>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/store/backup_file.hpp"
#include "backends/linux/services/master/secrets_key.hpp"
#include "cli/linux/options/machine_flags.hpp"
#include "cli/linux/registry/registry_place.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

Result<void> check_unused_store(const Flags& flags) {
  const std::string url = flags.get("store").value_or("");
  if (!looks_like_url(url)) return refuse("expected zk://HOST:PORT/PATH or etcd://HOST:PORT/PATH");
  auto places = RegistryPlace::all_of({url}, flags);
  TRY(places);
  const auto content = places->front().read();
  TRY(content);
  if (content->identity.epoch == Epoch()) return {};
  return refuse("another cluster has its registry in " + places->front().name() +
                "; choose another path");
}

}  // namespace

Result<void> check_first_registry(const Flags& flags) {
  if (const auto file = flags.get("from")) {
    const auto content = read_backup(*file);
    if (!content) return refuse("--from: " + content.error().message);
  }
  if (const auto file = flags.get("secrets-key")) {
    const auto key = SecretsKey({.file = *file}).read();
    if (!key) return refuse("--secrets-key: " + key.error().message);
  }
  if (!flags.has("store")) return {};
  const auto unused = check_unused_store(flags);
  return unused ? unused : refuse("--store: " + unused.error().message);
}

Result<void> restore_first_registry(const Flags& flags, const accounts::MachineFolder& folder,
                                    const accounts::MachineRecord& record) {
  if (!flags.has("from") || folder.has("master/first.backup")) return {};
  if (folder.has("master/accounts.json"))
    return refuse(
        "--from: an earlier run started the setup without this flag; run `meseta leave` first");
  auto content = read_backup(flags.get("from").value_or(""));
  TRY(content);
  std::erase_if(content->entries,
                [](const auto& entry) { return accounts::is_account_entry(entry.first); });
  const std::string file = folder.file("master/first.backup.new");
  ::unlink(file.c_str());
  TRY(write_backup(file, *content));
  std::vector<std::string> words{own_program(), "registry", "restore", "--replace", file};
  const FlagValues store = store_values(folder, record);
  words.push_back(store.empty() ? folder.file("master/work") : store.at("store"));
  for (const auto& [name, value] : store) {
    if (name != "store") words.insert(words.end(), {"--" + name, value});
  }
  TRY(run_program({words}));
  if (rename(file.c_str(), folder.file("master/first.backup").c_str()) == 0) return {};
  return refuse("cannot rename " + file);
}

}  // namespace meseta::cli
