// Reach is the agents that could run a task if no other task were in its way.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/moves/arrangement.hpp"

namespace meseta::planning {

// By agent.
using Selection = std::vector<bool>;

struct Reach {
  // Only open agents count.
  explicit Reach(const Arrangement& cluster);

  [[nodiscard]] const std::vector<std::uint32_t>& agents_of(std::uint32_t shape) const {
    return groups[group_of[shape]].agents;
  }
  [[nodiscard]] bool has(std::uint32_t shape, std::uint32_t agent) const {
    return groups[group_of[shape]].has[agent];
  }

  struct Group {
    Selection has;
    std::vector<std::uint32_t> agents;
    // The CPUs of its mean agent, and the memory that tasks need with so many, in thousandths.
    double cpus = 1;
    double mem = 1;
  };

  std::vector<Group> groups;            // No two are equal.
  std::vector<std::uint32_t> group_of;  // By shape.
};

}  // namespace meseta::planning
