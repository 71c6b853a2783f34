// add_workloads() gives a state the tasks of manifests, without agents.
//
// A workload that the cluster has already is replaced: each new task takes the part of an old one,
// and keeps its volumes. If there are more old tasks they stay, as an autoscaler may want them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/manifests/manifests.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::cli::planning {

struct AddedWorkloads {
  std::vector<std::uint32_t>
      tasks;  // Their `framework` is the number of frameworks plus the index of their workload.
  std::vector<std::uint64_t> replaces;  // By workload.
  std::vector<std::string> replaced;    // The names of the tasks that the state has lost.
};

AddedWorkloads add_workloads(ClusterState& state, const std::vector<WantedWorkload>& workloads);

}  // namespace meseta::cli::planning
