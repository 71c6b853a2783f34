// The stop reasons say why an instance must go although its version is right.
//
// To add a reason, add it to StopReason in instance.hpp, and return it from departure_of() in
// stop_reasons.cpp. The reconciler then replaces such an instance within the budget.
#pragma once

#include <set>

#include "services/offers/agent_roster.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct StopFacts {
  const AgentRoster& agents;
  Time wall;
  bool ends_drains =
      false;  // True if the master leaves it to the scheduler to end a drain in time.
  std::set<Text> stale = {};  // The instances that only a restart can give the present addresses.
};

// Sets the departure of each instance. Returns when one of them changes, by the wall clock.
[[nodiscard]] Time mark_departures(Service& service, const StopFacts& facts);

}  // namespace meseta::services
