// add_workloads() gives a state the tasks of manifests, without agents.
//
// A workload that the cluster has already is replaced: each new task takes the part of an old one,
// and keeps its volumes. All old tasks end.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planning/manifests/manifests.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

struct AddedWorkloads {
  // Old tasks that end only while more than `running_min` old and new ones run.
  struct Overlap {
    std::uint64_t running_min = 0;
    std::vector<ClusterState::Task> old;
  };

  std::vector<std::uint32_t>
      tasks;  // Their `framework` is the number of frameworks plus the index of their workload.
  std::vector<std::uint64_t> replaces;        // By workload.
  std::vector<std::string> replaced;          // The names of the tasks that the state has lost.
  std::map<std::uint32_t, Overlap> overlaps;  // By workload.
};

AddedWorkloads add_workloads(ClusterState& state, const std::vector<WantedWorkload>& workloads);

}  // namespace meseta::planning
