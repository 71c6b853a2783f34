#include "cli/linux/mesos/mesos_store.hpp"

#include <filesystem>
#include <string>
#include <system_error>

#include "backends/linux/io/store/registry_file.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/flag_text.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

// Returns the reason why --zk must be ignored, or an empty string if --zk can be used as the store.
Result<std::string> reason_to_ignore_zk(const CommandLine& line, const Flags& flags) {
  if (flags.has("store")) return "--store is set";
  if (flags.has("standby"))
    return "with --standby the registry stays in --work-dir; `meseta registry copy` moves it";
  const auto folder =
      flag_text("work-dir", flags.get("work-dir").value_or(line.find("work-dir")->standard));
  TRY(folder);
  std::error_code error;
  // The file `store` shows that this master has used ZooKeeper or etcd, so the registry in this
  // folder is outdated. See StoreGuard.
  if (std::filesystem::exists(*folder + "/store", error)) return "";
  if (error) return refuse("--work-dir: " + *folder + ": " + error.message());
  if (!holds_registry(*folder)) return "";
  return "the registry stays in " + *folder +
         ", and clients cannot find this master in ZooKeeper; to move the registry there, stop the "
         "master, run `meseta registry copy`, and start it again";
}

}  // namespace

Result<void> choose_mesos_store(const CommandLine& line,
                                const std::optional<MesosSetting>& zk_of_only_master,
                                Flags& flags) {
  if (flags.get("quorum").value_or("1") != "1" && !flags.has("store")) {
    return refuse(flags.placed("--quorum: requires --zk; add --zk, or remove --quorum"));
  }
  if (!zk_of_only_master) return {};
  const auto reason = reason_to_ignore_zk(line, flags);
  TRY(reason);
  const std::string& place = zk_of_only_master->place;
  if (reason->empty()) return flags.add(*line.find("store"), zk_of_only_master->value, place);
  complain("warning: " + (place.empty() ? "" : place + ": ") + "--zk: ignored: " + *reason);
  return {};
}

}  // namespace meseta::cli
