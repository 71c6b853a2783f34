// This file finds a scheduler's state folder from a command's flags and environment.
#pragma once

#include <string>

#include "backends/linux/services/folder/state_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Returns `line` with --framework and --state-dir added.
[[nodiscard]] CommandLine with_state_folder(CommandLine line);

// Returns true if --state-dir, --framework or MESETA_STATE_DIR selects a state folder.
[[nodiscard]] bool is_folder_given(const Flags& flags);
[[nodiscard]] Result<std::string> framework_name_in(const Flags& flags);
[[nodiscard]] Result<std::string> state_path_in(const Flags& flags);
// Opens the state folder that the flags select, and creates it if `create` is true. Fails if the
// folder is in use by a framework whose name differs from --framework.
[[nodiscard]] Result<StateFolder> state_folder_in(const Flags& flags, bool create = false);
// Returns true if two values of --master have an address in common. Store URLs must also have the
// same path.
[[nodiscard]] bool share_a_master(const std::string& some, const std::string& others);
// Prints a warning if the services in the default state folder use none of the addresses in
// MESETA_MASTER. This is not an error, because one cluster can have many addresses: aliases,
// proxies and standby masters.
void warn_of_other_master(const Flags& flags, const StateFolder& folder);

}  // namespace meseta::cli
