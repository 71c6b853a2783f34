// This file has the final steps of `meseta init` and `meseta join`, which run once the daemons are
// ready. They log in the first admin, report what is running, and suggest the next commands.
#pragma once

#include <string>

#include "backends/linux/accounts/machine_folder.hpp"

namespace meseta::cli {

// Logs the current user in as admin, unless the user already has a working admin login for this
// cluster. Under sudo, it also logs in the user who ran sudo. Returns the lines to print.
[[nodiscard]] Result<std::string> log_admin_in(const accounts::MachineFolder& folder,
                                               const accounts::MachineRecord& record);

// Returns a text that says which daemons run on this machine, followed by any warnings about their
// setup.
[[nodiscard]] std::string machine_report(const accounts::MachineFolder& folder,
                                         const accounts::MachineRecord& record);
// Returns a text with the commands for adding machines and accounts. It creates new join tokens for
// these commands.
[[nodiscard]] Result<std::string> next_commands(const accounts::MachineFolder& folder,
                                                const accounts::MachineRecord& record);

// These two functions are called after a master's address has changed. add_master_to_logins() adds
// the new address to the user's logins, and moved_master_report() returns what the user must do on
// other machines.
void add_master_to_logins(const accounts::MachineFolder& folder,
                          const accounts::MachineRecord& record);
[[nodiscard]] std::string moved_master_report(const accounts::MachineFolder& folder,
                                              const accounts::MachineRecord& record);

}  // namespace meseta::cli
