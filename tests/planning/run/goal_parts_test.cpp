#include "planning/run/goal_parts.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace meseta::planning {
namespace {

const std::vector<std::string> kFrameworks{"web", "batch"};

// Whether the goal is met by a run of ten minutes. Each minute one more task has finished, and half
// of the processors are in use in the first five minutes, all of them after that.
bool met(const std::string& expr, Duration end = minutes(10)) {
  const auto goal = parse_goal(expr, kFrameworks);
  EXPECT_TRUE(goal.has_value()) << expr;
  const std::vector<Goal> goals{*goal};
  GoalParts parts(goals, kFrameworks);
  Duration now;
  const auto count = [&now](std::optional<std::uint32_t>) {
    GoalParts::Totals totals;
    const std::int64_t passed = now / minutes(1);
    totals.tasks.finished = static_cast<std::uint64_t>(passed);
    totals.capacity[Usage::Cpus] = 2 * passed;
    totals.used[Usage::Cpus] = passed <= 5 ? passed : 5 + 2 * (passed - 5);
    return totals;
  };
  for (const Duration time : parts.times()) {
    now = time;
    if (time <= end) parts.note(time, count);
  }
  // One task waits for a minute at the start of the run, another for five minutes.
  parts.waited(0, {}, minutes(1));
  parts.waited(1, minutes(2), minutes(7));
  now = end;
  parts.finish(end, count);
  return parts.result(0).met;
}

TEST(GoalParts, CountsAreThoseOfThePart) {
  EXPECT_TRUE(met("tasks.finished == 3 from 2m to 5m"));
  EXPECT_TRUE(met("tasks.finished == 4 from 6m"));
  EXPECT_TRUE(met("tasks.finished == 2 to 2m"));
  EXPECT_FALSE(met("tasks.finished == 10 from 6m"));
}

TEST(GoalParts, UtilizationIsThatOfThePart) {
  EXPECT_TRUE(met("utilization.cpus == 50% to 5m"));
  EXPECT_TRUE(met("utilization.cpus == 100% from 5m"));
  EXPECT_FALSE(met("utilization.cpus == 100% from 4m"));
}

TEST(GoalParts, ATaskCountsWithItsWaitingTimeUntilTheEndOfThePart) {
  EXPECT_TRUE(met("waiting.max == 1m to 2m"));
  EXPECT_TRUE(met("waiting.max == 2m to 4m"));
  EXPECT_TRUE(met("waiting.max == 5m from 5m"));
  EXPECT_TRUE(met("waiting.max == 1m for web from 1m to 9m"));
}

TEST(GoalParts, AGoalIsMissedIfTheRunEndsBeforeItsPart) {
  EXPECT_FALSE(met("tasks.finished >= 0 from 6m", minutes(5)));
  EXPECT_TRUE(met("tasks.finished >= 0 from 4m", minutes(5)));
}

}  // namespace
}  // namespace meseta::planning
