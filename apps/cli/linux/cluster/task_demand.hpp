// The demand of a single task is how it asks a master that preempts for room.
#pragma once

#include "api/client_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta::cli {

// Refuses if no shape describes the task exactly: others would end for room that it cannot use.
[[nodiscard]] Result<RoleDemand> demand_of_task(const api::DescribedTask& task, const Text& role,
                                                MasterQuery masters);

}  // namespace meseta::cli
