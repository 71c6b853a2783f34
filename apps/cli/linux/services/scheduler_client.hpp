// The client of a scheduler with a state folder is a command that finds this folder by its flags.
#pragma once

#include <string>

#include "backends/linux/services/folder/state_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// The line with --framework and --state-dir.
[[nodiscard]] CommandLine with_state_folder(CommandLine line);

// By --state-dir, --framework or MESETA_STATE_DIR.
[[nodiscard]] bool is_folder_given(const Flags& flags);
[[nodiscard]] Result<std::string> framework_name_in(const Flags& flags);
[[nodiscard]] Result<std::string> state_path_in(const Flags& flags);
// Refuses a folder that is in use by a framework of another name than --framework.
[[nodiscard]] Result<StateFolder> state_folder_in(const Flags& flags, bool create = false);
// Whether two lists of addresses have one in common.
[[nodiscard]] bool share_a_master(const std::string& some, const std::string& others);
// If the default folder's services use no address of MESETA_MASTER. That is no error, because a
// cluster has many addresses: aliases, proxies and standby masters.
void warn_of_other_master(const Flags& flags, const StateFolder& folder);

}  // namespace meseta::cli
