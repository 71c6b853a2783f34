// These are GoogleTest matchers for an Outcome.
//
//     EXPECT_THAT(run(scenario, policy), Passes());
//
// In a rapidcheck property, write RC_ASSERT(run(scenario, policy)) instead. rapidcheck does not
// notice a failure of EXPECT_THAT, and so would not shrink the scenario.
#pragma once

#include <gmock/gmock.h>

#include <algorithm>

#include "testing/outcome.hpp"

namespace meseta::test {

MATCHER(Passes, "") { return arg.passed(); }

// Matches if the run has broken this Rule.
MATCHER_P(Breaks, rule, "") {
  return std::any_of(arg.broken_rules.begin(), arg.broken_rules.end(),
                     [&](const BrokenRule& broken) { return broken.rule == rule; });
}

// Matches if the goal with this text was judged and missed.
MATCHER_P(Misses, goal, "") {
  return std::any_of(arg.goals.begin(), arg.goals.end(), [&](const GoalOutcome& judged) {
    return judged.goal == goal && judged.status == GoalOutcome::Status::Missed;
  });
}

}  // namespace meseta::test
