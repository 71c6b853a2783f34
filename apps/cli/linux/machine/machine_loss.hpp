// The loss of a machine is what `meseta leave` would delete there, or take out of the cluster.
#pragma once

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"
#include "cli/linux/cluster/loss.hpp"

namespace meseta::cli {

// Only a master's folder has the right to ask the cluster whose volumes these are, and no master
// may run any more. So the loss also has each volume that lies in the agent's work folder.
[[nodiscard]] Loss loss_of_leaving(const accounts::MachineFolder& folder,
                                   const accounts::MachineRecord& record, const Flags& flags,
                                   bool is_last_master);

}  // namespace meseta::cli
