// has_leader_failover() decides whether the masters of a scenario report to each other, so that a
// leader that cannot do its work hands over to a standby.
#pragma once

#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

inline constexpr Duration kSimulatedSessionTimeout = seconds(10);

// Returns true if the scenario has several masters and a leadership fault. Handover is off in all
// other scenarios, so that it changes neither their digests nor their speed.
[[nodiscard]] inline bool has_leader_failover(const Scenario& scenario) {
  return scenario.policy.masters > 1 && has_fault_of(FaultKind::Of::Leadership, scenario.faults);
}

}  // namespace meseta
