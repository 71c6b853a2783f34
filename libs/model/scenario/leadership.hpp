// hands_over says whether the masters of a scenario report to each other.
#pragma once

#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

inline constexpr Duration kSimulatedSessionTimeout = seconds(10);

// Only with a fault of leadership, so that other scenarios keep their digests and their speed.
[[nodiscard]] inline bool hands_over(const Scenario& scenario) {
  return scenario.policy.masters > 1 && has_fault_of(FaultKind::Of::Leadership, scenario.faults);
}

}  // namespace meseta
