#include "cli/linux/services/scheduler_client.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "backends/linux/io/net/address.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/options/master_flag.hpp"
#include "engine/base/try.hpp"
#include "model/scenario/forms.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace

CommandLine with_state_folder(CommandLine line) {
  line.flags.push_back({.name = "framework",
                        .value = "NAME",
                        .help = "Name of the scheduler's framework, when no namespace is used. "
                                "Each name has its own services.",
                        .standard = services::kFrameworkName});
  line.flags.push_back({.name = "state-dir",
                        .value = "DIR",
                        .help = "Folder for the scheduler's state, when no namespace is used. You "
                                "can also set it with MESETA_STATE_DIR.",
                        .standard = "~/.local/state/meseta/NAME"});
  return line;
}

bool is_folder_given(const Flags& flags) {
  return flags.has("state-dir") || flags.has("framework") || !variable("MESETA_STATE_DIR").empty();
}

Result<std::string> framework_name_in(const Flags& flags) {
  const std::string name = flags.get("framework").value_or(services::kFrameworkName);
  if (is_name(name)) return name;
  return invalid_value("--framework", name, "up to 63 letters, digits, '_', '.' and '-'");
}

Result<std::string> state_path_in(const Flags& flags) {
  const auto name = framework_name_in(flags);
  TRY(name);
  std::string path = flags.get("state-dir").value_or(variable("MESETA_STATE_DIR"));
  if (path.empty()) {
    path = variable("XDG_STATE_HOME");
    if (path.empty() && !variable("HOME").empty()) path = variable("HOME") + "/.local/state";
    if (path.empty()) return refuse("HOME is not set; name a folder with --state-dir");
    path += "/meseta/" + *name;
  }
  std::error_code ignored;
  return std::filesystem::absolute(path, ignored).lexically_normal().string();
}

Result<StateFolder> state_folder_in(const Flags& flags, bool create) {
  const auto found = state_path_in(flags);
  TRY(found);
  const std::string& path = *found;
  const auto name = flags.get("framework");
  auto folder = create ? StateFolder::create(path) : StateFolder::open(path);
  if (!folder || !name) return folder;
  const FrameworkRegistration known = folder->report().value_or(ServicesReport()).framework;
  const bool in_use = !known.id.empty() || folder->has_scheduler();
  if (!in_use || known.name.empty() || known.name == *name) return folder;
  return refuse(path + " has the services of the framework '" + known.name + "', not of '" + *name +
                "'; choose another --state-dir");
}

bool share_a_master(const std::string& some, const std::string& others) {
  if (const auto one = parse_store_url(some), other = parse_store_url(others); one && other) {
    return one->path == other->path && share_a_master(one->server_list(), other->server_list());
  }
  const auto addresses = parse_addresses(some).value_or(std::vector<std::string>());
  const auto more = parse_addresses(others).value_or(std::vector<std::string>());
  return std::find_first_of(addresses.begin(), addresses.end(), more.begin(), more.end()) !=
         addresses.end();
}

void warn_of_other_master(const Flags& flags, const StateFolder& folder) {
  if (is_folder_given(flags)) return;
  const std::string meant =
      parse_master_flag(variable("MESETA_MASTER")).value_or(MasterFlag()).shown;
  if (meant.empty()) return;
  const std::string used = folder.report().value_or(ServicesReport()).framework.masters;
  if (used.empty() || share_a_master(used, meant)) return;
  complain(without_controls("warning: the services of " + folder.path() + " use the master " +
                            used + ", but MESETA_MASTER is " + meant +
                            "; to work with other services, use --state-dir or --framework"));
}

}  // namespace meseta::cli
