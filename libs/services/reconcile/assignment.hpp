// An Assignment is what the scheduler intends for one instance, before it asks the budget.
#pragma once

#include <cstdint>
#include <vector>

#include "services/reconcile/disruption_budget.hpp"
#include "services/state.hpp"

namespace meseta::services {

enum class Intent : std::uint8_t {
  Keep,
  Replace,    // Another instance is to have its slot. It stops when the budget allows that.
  Retire,     // Its version is right, but it is not wanted. It stops when the budget allows that.
  Leave,      // Its slot has gone with a drained agent. It stops when `at_least` allows that.
  Remove,     // It has no slot, and stops whatever the budget says.
  Interrupt,  // It is a run whose drain is overdue. It is killed, but its result still counts.
  Cancel,     // It is a run of a removed job. It is killed at once, even if its agent is away.
};

struct Assignment {
  Instance* instance = nullptr;
  Intent intent = Intent::Keep;
  // The version whose images its agent must have before it stops. Null: it waits for no image.
  const Version* successor = nullptr;
  bool shows_block = false;  // True if users are told when `at_least` keeps it running.
};

struct Assignments {
  std::vector<Assignment> list;  // The instances get the budget in this order.
  DisruptionBudget budget;
};

}  // namespace meseta::services
