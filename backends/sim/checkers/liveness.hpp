// liveness_bound() computes the time after the last fault within which the master, the agents and
// the frameworks must agree.
#pragma once

#include "engine/base/time.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

// Returns the sum of the longest times that the steps of a recovery can take: a standby is elected;
// lost connections are detected; agents that do not reregister are marked unreachable; nodes in
// backoff try again; lost updates are sent again; and frameworks reconcile all their tasks, and
// retry those that got no answer. The bound does not hold for a framework that reconciles only
// after it subscribes.
Duration liveness_bound(const Scenario& scenario);

}  // namespace meseta
