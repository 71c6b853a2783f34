// Machine flags are what --machine-dir stands for: address, certificates, store and authentication
// of a daemon that `meseta init` or `join` has set up.
#pragma once

#include <map>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

using FlagValues = std::map<std::string, std::string>;

[[nodiscard]] Flag machine_dir_flag();

// --store and the flags that go with it. None for SQLite.
[[nodiscard]] FlagValues store_values(const accounts::MachineFolder& folder,
                                      const accounts::MachineRecord& record);

// The flags with those added. A master renews its certificates first, as it may have been off for
// months. A flag that would undo one of them is refused.
[[nodiscard]] Result<Flags> with_machine_flags(Flags flags, accounts::Server server);

// For a master with that flag, after all other options.
void leave_access_to_accounts(DaemonOptions& options);

}  // namespace meseta::cli
