// RollingUpdate is the way from the old tasks of workloads to their new ones, if an old task ends
// only when enough others run. It can stall although all new tasks alone have room.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/moves/obstacles.hpp"
#include "planning/moves/wanted_workloads.hpp"

namespace meseta::planning {

struct RollingUpdate {
  std::map<std::uint32_t, std::vector<ObstacleCount>>
      stalled;  // By workload: what stops its next task.
  std::uint64_t victims = 0;
  bool sure = true;  // No choice of a scheduler lets old tasks keep a new one from its place.
};

// `state` is what add_workloads() has left.
[[nodiscard]] RollingUpdate roll_out(const ClusterState& state, const AddedWorkloads& added);
// The same for each seed of kube-scheduler, without `sure`. `seeds` must have its count.
[[nodiscard]] std::vector<RollingUpdate> roll_out(const ClusterState& state,
                                                  const AddedWorkloads& added,
                                                  const SchedulerSeeds& seeds);

}  // namespace meseta::planning
