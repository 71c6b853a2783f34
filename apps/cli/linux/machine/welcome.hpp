// The welcome is what `meseta init` and `join` do when the daemons work: they log the first admin
// in, and say what runs and what can come next.
#pragma once

#include <string>

#include "backends/linux/accounts/machine_folder.hpp"

namespace meseta::cli {

// Logs this user in as admin, unless a login of theirs works in this cluster. Behind sudo it also
// logs in the user who has called that. Returns lines for the user.
[[nodiscard]] Result<std::string> log_admin_in(const accounts::MachineFolder& folder,
                                               const accounts::MachineRecord& record);

// Which daemons run, and what the user should know about them.
[[nodiscard]] std::string machine_report(const accounts::MachineFolder& folder,
                                         const accounts::MachineRecord& record);
// With new tokens.
[[nodiscard]] Result<std::string> next_commands(const accounts::MachineFolder& folder,
                                                const accounts::MachineRecord& record);

// These two are for a master that has got another address.
void add_master_to_logins(const accounts::MachineFolder& folder,
                          const accounts::MachineRecord& record);
[[nodiscard]] std::string moved_master_report(const accounts::MachineFolder& folder,
                                              const accounts::MachineRecord& record);

}  // namespace meseta::cli
