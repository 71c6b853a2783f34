// This file builds the demand for a single task. With a demand, a master that has preemption
// enabled can free resources for the task.
#pragma once

#include "api/client_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta::cli {

// Returns a demand for one copy of `task` in `role`. Fails if a demand cannot describe the task
// exactly, because other tasks would then be preempted to free resources that this task cannot use.
[[nodiscard]] Result<RoleDemand> demand_of_task(const api::DescribedTask& task, const Text& role,
                                                MasterQuery masters);

}  // namespace meseta::cli
