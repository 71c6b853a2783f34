// The first registry is what the store of a new cluster has before its master starts: nothing, or
// the backup that `meseta init --from` names.
#pragma once

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Before anything is made: the backup and the key can be read, and --store answers and is unused.
[[nodiscard]] Result<void> check_first_registry(const Flags& flags);

// Accounts in the backup are left out, as their secrets belong to another authority. The store must
// run. It does nothing without --from, or if an earlier run has done it.
[[nodiscard]] Result<void> restore_first_registry(const Flags& flags,
                                                  const accounts::MachineFolder& folder,
                                                  const accounts::MachineRecord& record);

}  // namespace meseta::cli
