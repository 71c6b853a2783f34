// SimProcess is the state of one master, agent or scheduler of a simulated cluster across its
// restarts: its current component, and the ids of its earlier runs.
#pragma once

#include <cstdint>
#include <vector>

#include "model/components/scenario_components.hpp"

namespace meseta {

struct SimProcess {
  std::uint32_t incarnations = 0;
  NodeId node;  // The node id of the running process. Invalid while the process is down.
  NodeId last;  // The most recent node id, which stays valid while the process is down.
  // The framework ids that earlier runs of this scheduler had.
  std::vector<FrameworkId> frameworks;
  ProcessComponent actor;
};

}  // namespace meseta
