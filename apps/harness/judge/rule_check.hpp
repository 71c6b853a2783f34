// check_rules() tests the observations about a framework against all rules, at one moment after the
// deadline.
#pragma once

#include <optional>
#include <vector>

#include "harness/judge/observations.hpp"

namespace meseta::harness {

// Returns the findings, with the root cause first and warnings last. Returns nothing if a suspected
// mistake is too recent to count, in which case the caller must call again later.
[[nodiscard]] std::optional<std::vector<Finding>> check_rules(const Observations& observations,
                                                              Time now);

}  // namespace meseta::harness
