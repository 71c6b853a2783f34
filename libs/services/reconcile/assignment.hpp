// An Assignment is what the scheduler intends to do with one instance, before it checks the
// DisruptionBudget.
#pragma once

#include <cstdint>
#include <vector>

#include "services/reconcile/disruption_budget.hpp"
#include "services/state.hpp"

namespace meseta::services {

enum class Intent : std::uint8_t {
  Keep,
  // Another instance will take over the slot. The instance stops when the disruption budget allows
  // that.
  Replace,
  // The instance runs the right version, but is not needed. It stops when the disruption budget
  // allows that.
  Retire,
  // The instance has lost its slot because its agent is being drained. It stops when `at_least`
  // allows that.
  Leave,
  Remove,  // The instance has no slot. It stops regardless of the disruption budget.
  // The instance belongs to a job, and the deadline for draining its agent has passed. It is
  // killed, but its result still counts.
  Interrupt,
  // The instance belongs to a removed job. It is killed at once, even if its agent is unreachable.
  Cancel,
};

struct Assignment {
  Instance* instance = nullptr;
  Intent intent = Intent::Keep;
  // The version whose images the agent must have pulled before this instance stops. Null if the
  // instance need not wait for a pull.
  const Version* successor = nullptr;
  // True if users are told when `at_least` keeps this instance from stopping.
  bool shows_block = false;
};

struct Assignments {
  // One assignment for each instance, in the order in which the instances may use up the budget.
  std::vector<Assignment> list;
  DisruptionBudget budget;
};

}  // namespace meseta::services
