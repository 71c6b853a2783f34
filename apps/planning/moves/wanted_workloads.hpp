// add_workloads() adds the tasks of manifests to a ClusterState, without placing them on agents.
//
// A workload that the cluster already has is replaced. Each new task succeeds one old task and
// inherits its volumes, and all old tasks are removed from the state.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planning/manifests/manifests.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

struct AddedWorkloads {
  // The old tasks of a workload with a rolling update. An old task may end only while more than
  // `running_min` old and new tasks run in total.
  struct Overlap {
    std::uint64_t running_min = 0;
    std::vector<ClusterState::Task> old;
  };

  // The indices of the added tasks. Each task's `framework` is the number of frameworks in the
  // scenario plus the index of the task's workload.
  std::vector<std::uint32_t> tasks;
  // For each workload, the number of old tasks that it replaces.
  std::vector<std::uint64_t> replaces;
  // The names of the old tasks that were removed from the state.
  std::vector<std::string> replaced;
  // The overlap of each workload that has one, keyed by the workload's index.
  std::map<std::uint32_t, Overlap> overlaps;
};

AddedWorkloads add_workloads(ClusterState& state, const std::vector<WantedWorkload>& workloads);

}  // namespace meseta::planning
