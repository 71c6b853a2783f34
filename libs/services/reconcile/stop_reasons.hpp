// The stop reasons say why an instance must stop although it runs the right version.
//
// To add a reason, add it to StopReason in instance.hpp, and return it from stop_request_of() in
// stop_reasons.cpp. The reconciler then replaces such an instance within the disruption budget.
#pragma once

#include <set>

#include "services/offers/agent_roster.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct StopFacts {
  const AgentRoster& agents;
  Time wall;
  // True if the scheduler, and not the master, must kill the instances when the deadline of a drain
  // passes.
  bool enforces_drains = false;
  // The instances that have outdated addresses of other services, and can get the current addresses
  // only by a restart.
  std::set<Text> stale = {};
};

// Sets Instance::stop_request for each instance of the service. Returns the next wall-clock time at
// which one of these values will change.
[[nodiscard]] Time update_stop_requests(Service& service, const StopFacts& facts);

}  // namespace meseta::services
