// check_rules() is the test of a framework's observations against all rules, at one moment after
// the deadline.
#pragma once

#include <optional>
#include <vector>

#include "harness/judge/observations.hpp"

namespace meseta::harness {

// The root cause first, warnings last. No value: a suspicion does not count yet; ask again later.
[[nodiscard]] std::optional<std::vector<Finding>> check_rules(const Observations& observations,
                                                              Time now);

}  // namespace meseta::harness
