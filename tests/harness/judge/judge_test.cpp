// Goals, warnings, limits, and runs without a verdict.
#include "engine/resources/text_form.hpp"
#include "planning/run/run_plan.hpp"
#include "tests/harness/judge/judge_bench.hpp"

namespace meseta::harness::judging {
namespace {

TEST(Judge, ARefusedLaunchIsATest) {
  JudgeBench c;
  c.launch("t", FrameworkObserver::Fate::Refused);
  c.call(Teardown{});
  c.exit({});
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ALaunchThatAFaultKeptInTheFrameworkIsATest) {
  for (const bool fault : {true, false}) {
    JudgeBench c;
    if (fault) c.judge.on_fault("its stream breaks", "");
    c.ask("t");
    c.call(Teardown{});
    c.exit({});
    EXPECT_EQ(c.rules(), fault ? "" : "untested");
  }
}

TEST(Judge, NoLaunchIsNoPass) {
  JudgeBench c;
  c.come_back();
  EXPECT_EQ(c.rules(), "untested");
}

TEST(Judge, NoLaunchIsNoFailureAndNamesWhatWasDeclined) {
  JudgeBench c("external.tasks.running == 1");
  std::uint32_t n = 0;
  for (const char* size : {"cpus:2;mem:64", "cpus:4;mem:32", "cpus:1;mem:8", "cpus:9"})
    c.event(Offers{{Offer{.id = {1, ++n, {}}, .resources = *parse_resources(size)}}});
  c.call(Decline{.offers = {OfferId{1, 1, {}}, OfferId{1, 3, {}}}});
  c.call(launch_on({OfferId{1, 2, {}}}, {}));
  c.exit({.status = 1});
  EXPECT_EQ(c.rules(), "untested");
  EXPECT_TRUE(c.verdict.untested_reason.ends_with(
      "it declined 3 offers, the largest of which had cpus:4;mem:32; it ended with status 1"))
      << c.verdict.untested_reason;
}

TEST(Judge, ACrashAtAFaultNeedsNoLaunch) {
  JudgeBench c;
  c.cut_stream();
  c.exit({.status = 1});
  EXPECT_EQ(c.rules(), "crashed");
}

TEST(Judge, OnlyInvalidTasksAreNoPass) {
  JudgeBench c;
  c.launch("t");
  c.tell("t", State::Error);
  c.come_back();
  EXPECT_EQ(c.rules(), "untested");
}

TEST(Judge, GoalsOfTheClusterCount) {
  JudgeBench c("tasks.lost == 0");
  c.run("t");
  c.come_back();
  EXPECT_EQ(c.rules(), "misses-goal");
}

TEST(Judge, AmongOtherFrameworksOnlyItsOwnGoalsFail) {
  for (const auto& [goal, rules] : {std::pair{"tasks.lost == 0", "misses-goal?"},
                                    {"external.tasks.running == 2", "misses-goal"}}) {
    JudgeBench c(goal, 1'000, /*shared=*/true);
    c.run("t");
    c.come_back();
    EXPECT_EQ(c.rules(), rules);
  }
}

TEST(Judge, AvailabilityIsThatOfTheScenariosDuration) {
  for (const auto& [goal, rules] : {std::pair{"external.availability == 90%", ""},
                                    {"external.availability > 90%", "misses-goal"},
                                    {"external.availability == 100% from 20s", ""},
                                    {"external.availability == 50% to 20s", ""},
                                    {"external.outage.longest == 20s", ""}}) {
    JudgeBench c(goal);
    c.run("t");
    c.wait(seconds(20));
    c.run("u");
    c.wait(seconds(90));
    c.finish("t");
    c.come_back();
    EXPECT_EQ(c.rules(), rules) << goal;
  }
}

TEST(Judge, AvailabilityNeedsTheWholeDuration) {
  JudgeBench c("external.availability > 10%");
  c.run("t");
  c.wait(seconds(50));
  c.call(Teardown{});
  c.exit({});
  c.expect("misses-goal", "whole duration");
}

TEST(Judge, AReusedIdCanRunOnTwoMachines) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.tell("t", State::Lost);
  c.launch("t");
  c.is("t", State::Running, "a-2");
  c.tell("t", State::Running);
  c.is("t", State::Killed);
  c.come_back();
  EXPECT_EQ(c.rules(), "reuses-task-ids?");
}

TEST(Judge, OnlyUnansweredOffersAreHeld) {
  JudgeBench c;
  c.run("t");
  c.come_back();
  for (const std::uint32_t n : {1U, 2U, 3U, 4U}) c.event(Offers{{Offer{.id = {1, n, {}}}}});
  c.call(Decline{.offers = {OfferId{1, 1, {}}}}, kLost);
  c.call(Accept{.offers = {OfferId{1, 2, {}}}});
  c.event(Rescind{{OfferId{1, 3, {}}}});
  EXPECT_EQ(c.rules(), "holds-offers?");
  EXPECT_EQ(c.findings.at(0).count, 1);
}

TEST(Judge, RetriesNeedAPause) {
  JudgeBench c;
  c.run("t");
  for (int i = 0; i < 50; ++i) c.judge.on_refusal(503, "no leader");
  c.come_back();
  EXPECT_EQ(c.rules(), "no-backoff?");
}

TEST(Judge, ABusyMachineDoesNotShortenAPause) {
  JudgeBench c;
  c.run("t");
  for (int i = 0; i < 50; ++i) {
    c.judge.on_refusal(503, "no leader");
    c.wait(milliseconds(10));
    c.stalled = c.stalled + milliseconds(90);
  }
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ARefusedAnswerToEachOfferIsNoRetry) {
  JudgeBench c;
  c.run("t");
  for (std::uint32_t n = 1; n <= 100; ++n) c.event(Offers{{Offer{.id = {1, n, {}}}}});
  c.judge.on_disconnect(c.link);
  for (int i = 0; i < 100; ++i) c.judge.on_refusal(503, "no leader");
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ACallForEachUpdateIsNoRetry) {
  JudgeBench c;
  for (int i = 0; i < 100; ++i) c.run(std::to_string(i));
  for (int i = 0; i < 100; ++i) c.call(Revive{});
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, SettledTasksAreForgotten) {
  JudgeBench c;
  c.launch("t", kLost);
  for (int i = 0; i < 100'000; ++i) {
    c.run(std::to_string(i));
    c.finish(std::to_string(i));
  }
  c.come_back();
  EXPECT_EQ(c.rules(), "does-not-reconcile");
}

TEST(Judge, TooManyOpenTasksAreNoPass) {
  JudgeBench c("", 10);
  for (int i = 0; i < 20; ++i) c.run(std::to_string(i));
  c.come_back();
  EXPECT_EQ(c.rules(), "untested");
}

TEST(Judge, AnIdStaysText) {
  JudgeBench c;
  c.launch("a\n\033b", kLost);
  c.come_back();
  EXPECT_EQ(c.rules(), "does-not-reconcile");
  EXPECT_EQ(c.findings.at(0).task, "a??b");
}

TEST(JudgedGoals, AreRefusedWhereTheyCannotBeKnown) {
  Scenario scenario;
  scenario.goals = {{.expr = "external.tasks.running == 4"}};
  EXPECT_TRUE(judged_goals("s.yaml", scenario));
  EXPECT_FALSE(planning::goals_of("s.yaml", scenario));
  for (const char* wrong : {"external.tasks.runing == 4", "external.tasks.running == 4 from 1m",
                            "wall < 5s", "external.availability > 99%"}) {
    scenario.goals = {{.expr = wrong}};
    EXPECT_FALSE(judged_goals("s.yaml", scenario)) << wrong;
  }
}

}  // namespace
}  // namespace meseta::harness::judging
