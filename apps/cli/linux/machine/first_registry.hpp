// This file prepares the store of a new cluster before its first master starts. The initial
// registry is either empty or restored from the backup that `meseta init --from` names.
#pragma once

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Checks that the backup and the secrets key can be read, and that the store in --store is
// reachable and holds no registry. It is called before anything is created.
[[nodiscard]] Result<void> check_first_registry(const Flags& flags);

// Restores the backup that --from names into the store, which must be running. Accounts in the
// backup are left out, because their secrets belong to another certificate authority. The function
// does nothing without --from, or if an earlier run has already restored the backup.
[[nodiscard]] Result<void> restore_first_registry(const Flags& flags,
                                                  const accounts::MachineFolder& folder,
                                                  const accounts::MachineRecord& record);

}  // namespace meseta::cli
