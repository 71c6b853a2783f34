// This file describes what `meseta leave` would delete on this machine or remove from the cluster.
#pragma once

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"
#include "cli/linux/cluster/loss.hpp"

namespace meseta::cli {

// Returns what is lost when this machine leaves. Each volume in the agent's work folder is listed,
// with its service if the cluster can be asked. The cluster cannot always be asked, because only a
// master machine has the right to ask, and no master may be running.
[[nodiscard]] Loss loss_of_leaving(const accounts::MachineFolder& folder,
                                   const accounts::MachineRecord& record, const Flags& flags,
                                   bool is_last_master);

}  // namespace meseta::cli
