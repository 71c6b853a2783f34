// SimProcess is one process of a simulated cluster: what it runs at present, and what it ran.
#pragma once

#include <cstdint>
#include <vector>

#include "model/components/scenario_components.hpp"

namespace meseta {

struct SimProcess {
  std::uint32_t incarnations = 0;
  NodeId node;                          // Invalid while the process is down.
  NodeId last;                          // The latest node, up or down.
  std::vector<FrameworkId> frameworks;  // The ids of earlier schedulers.
  ProcessComponent actor;
};

}  // namespace meseta
