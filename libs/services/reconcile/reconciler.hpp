// The reconciler decides which instances of a service or a job stop, and when an update is
// complete.
//
//     stop_reasons.hpp         why an instance must stop although it runs the right version
//     health_watch.hpp         which instances are proven, and which have failed
//     replicas.hpp,            which instances fill the slots, and so what is intended for each
//       instance_slots.hpp or
//       run_slots.hpp
//     disruption_budget.hpp    which of the unwanted instances may stop now
//
// Each step decides anew, so a draining instance returns to service if it is needed again. A new
// reason for stopping an instance belongs in stop_reasons.hpp, and needs no change here.
#pragma once

#include <set>
#include <span>

#include "services/rollout.hpp"

namespace meseta::services {

// The inputs of one reconcile() call that are not part of the Service itself.
struct ReconcileInputs {
  Time now;
  Publication publication = Publication::Current;
  // For a service with `instances: all`: the agents that should run an instance, sorted.
  std::span<const AgentId> agents = {};
  // The agents on which an instance with a slot keeps running during a drain, because other
  // instances there still need it.
  std::set<AgentId> in_use = {};
  bool may_move = false;  // True if instances leave an agent when an inverse offer asks for that.
};

// Moves the service to its next stage, and stops the instances that are not needed. Returns the
// time at which the function must be called again, unless something changes earlier.
[[nodiscard]] Time reconcile(Service& service, const ReconcileInputs& around);
// Stops all instances of the service, regardless of the disruption budget. Returns the time at
// which the function must be called again.
[[nodiscard]] Time stop_all(Service& service, Publication publication, Time now);

}  // namespace meseta::services
