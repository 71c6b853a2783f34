// liveness_bound is the time in which master, agents and frameworks must agree after the last
// fault.
#pragma once

#include "engine/base/time.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

// The sum of these delays: a standby is elected; lost connections are detected; agents that do not
// reregister are marked unreachable; nodes in backoff try again; lost updates are sent again; and
// frameworks reconcile all their tasks, and again those without an answer. There is no bound for a
// framework that reconciles only after a subscription.
Duration liveness_bound(const Scenario& scenario);

}  // namespace meseta
