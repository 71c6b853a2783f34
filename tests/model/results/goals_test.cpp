#include "model/results/goals.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <optional>

namespace meseta {
namespace {

const std::vector<std::string> kFrameworks{"web", "batch-0001"};

Goal goal(std::string_view expr) {
  const auto parsed = parse_goal(expr, kFrameworks);
  EXPECT_TRUE(parsed) << expr << ": " << (parsed ? "" : parsed.error().message);
  return parsed ? *parsed : Goal{};
}

GoalProblem problem(std::string_view expr) {
  const auto parsed = parse_goal(expr, kFrameworks);
  EXPECT_FALSE(parsed) << expr;
  return parsed ? GoalProblem{} : parsed.error();
}

bool met(std::string_view expr, const Summary& summary) {
  return evaluate(goal(expr), summary).met;
}

TEST(Goals, ACountIsComparedWithAnInteger) {
  Summary summary;
  summary.tasks.running_max = 2'000'000;

  EXPECT_TRUE(met("tasks.running_max == 2000000", summary));
  EXPECT_FALSE(met("tasks.running_max != 2000000", summary));
  EXPECT_FALSE(met("tasks.running_max > 2000000", summary));
  EXPECT_TRUE(met("tasks.running_max >= 2000000", summary));
  EXPECT_TRUE(met("tasks.running_max<2000001", summary));
  EXPECT_TRUE(met("tasks.running_max <= 2000000", summary));
}

TEST(Goals, ASpanIsComparedWithADuration) {
  Summary summary;
  summary.launch_latency = {.count = 1, .p99 = milliseconds(1500)};
  summary.simulated = hours(2);

  EXPECT_TRUE(met("launch_latency.p99 < 5s", summary));
  EXPECT_TRUE(met("launch_latency.p99 == 1.5s", summary));
  EXPECT_TRUE(met("launch_latency.p99 == 1s500ms", summary));
  EXPECT_FALSE(met("launch_latency.p99 < 1500000us", summary));
  EXPECT_TRUE(met("sim >= 1h30m", summary));
}

TEST(Goals, AFractionIsComparedWithAPercentageOrADecimal) {
  Summary summary;
  summary.utilization.cpus = {583'333};

  EXPECT_TRUE(met("utilization.cpus >= 50%", summary));
  EXPECT_TRUE(met("utilization.cpus >= 0.583333", summary));
  EXPECT_FALSE(met("utilization.cpus >= 0.5833331", summary));
  EXPECT_TRUE(met("utilization.cpus < 58.3334%", summary));
}

TEST(Goals, CardSecondsAreADecimal) {
  Summary summary;
  summary.gpu.seconds_milli = 185'394'514'660;

  EXPECT_TRUE(met("gpu_seconds == 185394514.660", summary));
  EXPECT_TRUE(met("gpu_seconds != 185394514.661", summary));
}

TEST(Goals, MessagesAndViolationsHavePaths) {
  Summary summary;
  summary.messages = {{"run_task", 3}};
  summary.violations = {"one"};

  EXPECT_TRUE(met("messages.run_task == 3", summary));
  EXPECT_TRUE(met("violations == 1", summary));
}

TEST(Goals, AGoalForAFrameworkLooksAtItsPart) {
  Summary summary;
  summary.frameworks_detail = {{.name = "web", .dominant_share = {250'000}},
                               {.name = "batch-0001", .dominant_share = {750'000}}};

  EXPECT_TRUE(met("dominant_share < 30% for web", summary));
  EXPECT_FALSE(met("dominant_share < 30% for batch-0001", summary));
}

TEST(Goals, WhereNothingWasMeasuredNoGoalIsMet) {
  const GoalResult result = evaluate(goal("launch_latency.p99 < 5s"), Summary{});

  EXPECT_FALSE(result.met);
  EXPECT_FALSE(result.value.present);
}

TEST(Goals, AnUnknownPathIsRefusedWithTheNearestOne) {
  EXPECT_EQ(problem("tasks.lots == 0"),
            (GoalProblem{0, "unknown metric 'tasks.lots'; did you mean 'tasks.lost'?"}));
  EXPECT_TRUE(
      problem("wait < 1m").message.starts_with("unknown metric 'wait'; did you mean 'waiting."));
  EXPECT_EQ(problem("launch_latency_ms.p99 < 5s").message,
            "unknown metric 'launch_latency_ms.p99'; did you mean 'launch_latency.p99'?");
  EXPECT_EQ(problem("zzzzzzzzzzzzzz == 0").message,
            "unknown metric 'zzzzzzzzzzzzzz'; expected a metric such as tasks.lost");
}

TEST(Goals, EachPartIsRefusedAtItsPlace) {
  EXPECT_EQ(problem("").offset, 0U);
  EXPECT_EQ(problem("tasks.lost").offset, 10U);
  EXPECT_EQ(problem("tasks.lost = 0"),
            (GoalProblem{11, "unknown operator '='; expected one of < <= == != >= >"}));
  EXPECT_EQ(problem("tasks.lost == none"),
            (GoalProblem{14, "invalid value 'none'; expected an integer such as 100"}));
  EXPECT_EQ(problem("tasks.lost == 0 of web"),
            (GoalProblem{16,
                         "unexpected 'of'; expected 'for FRAMEWORK', then 'from TIME', then 'to "
                         "TIME'"}));
  EXPECT_EQ(problem("tasks.lost == 0 for").offset, 19U);
  EXPECT_EQ(problem("tasks.lost == 0 for wbe"),
            (GoalProblem{20, "there is no framework 'wbe'; did you mean 'web'?"}));
  EXPECT_EQ(problem("tasks.lost == 0 for web and more").offset, 24U);
  EXPECT_EQ(problem("offers.made > 0 for web").offset, 0U);  // There is no such value by framework.
}

TEST(Goals, TimesBoundThePartOfTheRun) {
  const Goal whole = goal("launch_latency.p99 < 5s for web");
  EXPECT_FALSE(whole.partial());
  const Goal after = goal("utilization.cpus > 80% from 10m");
  EXPECT_TRUE(after.partial());
  EXPECT_EQ(after.from, minutes(10));
  EXPECT_EQ(after.to, std::nullopt);
  const Goal part = goal("launch_latency.p99 < 5s for web from 20m to 1h");
  EXPECT_EQ(part.framework, "web");
  EXPECT_EQ(part.from, minutes(20));
  EXPECT_EQ(part.to, hours(1));
  EXPECT_EQ(goal("tasks.lost == 0 to 5m").to, minutes(5));
}

TEST(Goals, TimesAreRefusedAtTheirPlace) {
  EXPECT_EQ(problem("tasks.lost == 0 from").offset, 20U);
  EXPECT_EQ(problem("tasks.lost == 0 from 5").offset, 21U);
  EXPECT_EQ(problem("tasks.lost == 0 from 5m to 5m").offset, 27U);
  EXPECT_EQ(problem("tasks.lost == 0 to 5m from 1m").offset, 22U);
  EXPECT_EQ(
      problem("offers.made > 0 from 5m").message,
      "'offers.made' is measured only over the whole run; expected a goal without 'from' or 'to'");
}

TEST(Goals, AWrongUnitIsRefused) {
  EXPECT_EQ(problem("launch_latency.p99 < 5").message,
            "invalid value '5'; expected a duration such as 5s or 1h30m");
  EXPECT_EQ(problem("tasks.lost == 5s").message,
            "invalid value '5s'; expected an integer such as 100");
  EXPECT_EQ(problem("tasks.lost == 50%").message,
            "invalid value '50%'; expected an integer such as 100");
  EXPECT_EQ(problem("tasks.lost == 0.5").message,
            "invalid value '0.5'; expected an integer such as 100");
  EXPECT_EQ(problem("utilization.cpus > 5s").message,
            "invalid value '5s'; expected a percentage such as 85%, or a decimal such as 0.85");
}

TEST(Goals, ADurationIsExact) {
  for (const char* value : {"5", "s", "5x", "1.5ns", "1..5s", ".5s", "-1s", "9999999999999w",
                            "292y", "1000000000000000000000s"}) {
    (void)problem("sim < " + std::string(value));
  }
}

TEST(Goals, WhatCannotBePrintedIsNotRepeated) {
  EXPECT_EQ(problem("tasks.lost == \x1b[2J").message,
            "invalid value '?[2J'; expected an integer such as 100");
}

TEST(Goals, EveryPathOfTheSummaryIsAGoal) {
  for (const std::string& path : goal_paths()) {
    const bool found =
        parse_goal(path + " == 1", kFrameworks) || parse_goal(path + " == 1s", kFrameworks);
    EXPECT_TRUE(found) << path;
  }
  for (const std::string& path : framework_goal_paths()) {
    const bool found = parse_goal(path + " == 1 for web", kFrameworks) ||
                       parse_goal(path + " == 1s for web", kFrameworks);
    EXPECT_TRUE(found) << path;
  }
}

RC_GTEST_PROP(GoalsProperty, AnythingIsParsedOrRefusedInsideIt, (const std::string& expr)) {
  const auto parsed = parse_goal(expr, kFrameworks);
  if (!parsed) RC_ASSERT(parsed.error().offset <= expr.size());
}

RC_GTEST_PROP(GoalsProperty, ComparisonIsThatOfIntegers, ()) {
  const auto value = *rc::gen::inRange<std::int64_t>(0, 1'000'000);
  const auto bound = *rc::gen::inRange<std::int64_t>(0, 1'000'000);
  Summary summary;
  summary.decisions = static_cast<std::uint64_t>(value);
  summary.utilization.mem = {value};
  const std::string digits = std::to_string(bound);
  const std::string fraction = decimal(bound, 6);

  RC_ASSERT(met("decisions < " + digits, summary) == (value < bound));
  RC_ASSERT(met("decisions >= " + digits, summary) == (value >= bound));
  RC_ASSERT(met("utilization.mem <= " + fraction, summary) == (value <= bound));
  RC_ASSERT(met("utilization.mem == " + fraction, summary) == (value == bound));
}

}  // namespace
}  // namespace meseta
