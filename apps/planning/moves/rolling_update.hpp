// RollingUpdate is the result of replacing the old tasks of workloads with new tasks, when an old
// task may end only while enough other tasks run. Such an update can stall even though the new
// tasks alone would fit.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/moves/unfit_counts.hpp"
#include "planning/moves/wanted_workloads.hpp"

namespace meseta::planning {

struct RollingUpdate {
  std::map<std::uint32_t, std::vector<UnfitCount>>
      stalled;  // For each stalled workload, what blocks its next new task.
  std::uint64_t victims = 0;
  // True if it is proved that old tasks cannot block a new task, whichever agents a scheduler
  // chooses.
  bool sure = true;
};

// Simulates the rolling update. `state` and `added` must be the results of add_workloads().
[[nodiscard]] RollingUpdate roll_out(const ClusterState& state, const AddedWorkloads& added);
// Simulates the rolling update once for each seed of kube-scheduler, without computing `sure`.
// `seeds.count` must be set.
[[nodiscard]] std::vector<RollingUpdate> roll_out(const ClusterState& state,
                                                  const AddedWorkloads& added,
                                                  const SchedulerSeeds& seeds);

}  // namespace meseta::planning
