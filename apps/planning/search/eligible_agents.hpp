// EligibleAgents holds, for each shape of task, the set of agents that could run such a task if no
// other tasks were in the way.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/moves/arrangement.hpp"

namespace meseta::planning {

// A set of agents. The element at an agent's index is true if the agent is in the set.
using Selection = std::vector<bool>;

struct EligibleAgents {
  // Computes the sets. Only agents that currently accept tasks in `cluster` are included.
  explicit EligibleAgents(const Arrangement& cluster);

  [[nodiscard]] const std::vector<std::uint32_t>& agents_of(std::uint32_t shape) const {
    return groups[group_of[shape]].agents;
  }
  [[nodiscard]] bool has(std::uint32_t shape, std::uint32_t agent) const {
    return groups[group_of[shape]].has[agent];
  }

  struct Group {
    Selection has;
    std::vector<std::uint32_t> agents;
    // `cpus` is the mean number of CPUs of the group's agents. `mem` is the memory that the
    // cluster's tasks need, on average, along with that many CPUs. Both are in thousandths.
    double cpus = 1;
    double mem = 1;
  };

  // The distinct sets of agents. Shapes with the same set share one entry.
  std::vector<Group> groups;
  // For each shape, the index of its set of agents in `groups`.
  std::vector<std::uint32_t> group_of;
};

}  // namespace meseta::planning
