// The reconciler decides which instances of a service or a job stop, and when an update is
// complete.
//
//     stop_reasons.hpp         why an instance must go although its version is right
//     health_watch.hpp         which instances are proven, and which have failed
//     replicas.hpp,            which instances fill the slots, and so what is intended for each
//       instance_slots.hpp or
//       run_slots.hpp
//     disruption_budget.hpp    which of the unwanted instances may stop now
//
// Each step decides again, so a draining instance returns to service if it is needed. A new
// reason for stopping an instance belongs in stop_reasons.hpp, and changes nothing here.
#pragma once

#include <set>
#include <span>

#include "services/rollout.hpp"

namespace meseta::services {

// The facts of one step that the service itself does not have.
struct Surroundings {
  Time now;
  Publication publication = Publication::Current;
  std::span<const AgentId> agents = {};  // For `instances: all`: the matching agents, sorted.
  std::set<AgentId> in_use = {};  // An instance with a slot stays on these agents during a drain.
  bool may_move = false;          // True if instances leave agents on inverse offers.
};

// Moves the service to its next stage, and stops instances. Returns when it must be called again,
// unless something changes before.
[[nodiscard]] Time reconcile(Service& service, const Surroundings& around);
// Stops all instances whatever the budget says, and returns the same kind of time.
[[nodiscard]] Time stop_all(Service& service, Publication publication, Time now);

}  // namespace meseta::services
