// Victims is the list of the processes that a fault of a scenario affects.
#pragma once

#include <cstdint>
#include <vector>

#include "backends/sim/topology.hpp"
#include "engine/event/reports.hpp"

namespace meseta {

struct Victims {
  Boot::Role role = Boot::Role::Agent;
  // The indices of the processes, in ascending order. Empty if the fault affects the leader, which
  // is known only when the fault begins.
  std::vector<std::uint32_t> indices;
};

Victims victims_of(const FaultSpec& fault, const Scenario& scenario, const Topology& topology);

}  // namespace meseta
