// The review judges what a framework does before the end of its stream can repair a mistake.
#include "tests/harness/judge/judge_bench.hpp"

namespace meseta::harness::judging {
namespace {

constexpr const char* kOneRuns = "external.tasks.running == 1";

void fail_task(JudgeBench& bench) {
  bench.run("t");
  bench.is("t", State::Failed);
  bench.tell("t", State::Failed, 2);
  bench.ack("t", 2);
}

TEST(Review, AFrameworkThatIsInOrderNeedNotWait) {
  JudgeBench c(kOneRuns);
  c.run("t");
  c.review();
  const auto verdict = c.judge.verdict();
  ASSERT_TRUE(verdict);
  EXPECT_TRUE(verdict->findings.empty());
}

TEST(Review, AFailedTaskMustBeReplacedWithoutANewSubscription) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.review();
  c.expect("misses-goal", "Replace each task");
}

TEST(Review, AReplacementHasTheWholeSettlingTime) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.wait(minutes(1));
  c.review();
  int turns = 0;
  const auto replace_after_19_seconds = [&] {
    if (++turns == 19 * 4) c.run("u");
  };
  EXPECT_EQ(c.rules(replace_after_19_seconds), "");
}

TEST(Review, ALostCallPutsOffTheGoalsUntilTheStreamWasEnded) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.call(Decline{}, kLost);
  c.review();
  EXPECT_EQ(c.rules(), "");
  c.come_back();
  EXPECT_EQ(c.rules(), "misses-goal");
}

TEST(Review, ALostOfferPutsOffTheGoalsToo) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.event(Offers{{Offer{.id = {1, 1, {}}}}}, kLost);
  c.review();
  EXPECT_EQ(c.rules(), "");
}

TEST(Review, AStallAfterALostReviveIsAWarningThoughTheNextSubscriptionEndsIt) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.call(Revive{}, kLost);
  c.review();
  EXPECT_EQ(c.rules(), "revives-once?");
  c.come_back();
  c.run("u");
  EXPECT_EQ(c.rules(), "revives-once?");
}

TEST(Review, AKillAfterTheNextSubscriptionIsAWarningIfAllWasInOrder) {
  JudgeBench c(kOneRuns);
  c.run("t");
  c.review();
  EXPECT_EQ(c.rules(), "");
  c.come_back();
  c.call(Kill{.task = Text("t")});
  c.finish("t");
  c.run("u");
  EXPECT_EQ(c.rules(), "kills-after-subscribing?");
}

TEST(Review, LastingTasksWithoutCheckpointsAreAWarning) {
  for (const Duration failover : {minutes(1), minutes(5)}) {
    JudgeBench c(kOneRuns);
    c.subscribe(1, kArrives, failover, /*checkpoint=*/false);
    c.run("t");
    c.review();
    EXPECT_EQ(c.rules(), failover == minutes(5) ? "does-not-checkpoint?" : "");
  }
}

TEST(Review, AnExitEndsTheExcuseOfALostCall) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.call(Decline{}, kLost);
  c.review();
  EXPECT_EQ(c.rules(), "");
  c.call(Teardown{});
  c.exit({});
  EXPECT_EQ(c.rules(), "misses-goal");
}

TEST(Review, ANewSubscriptionMakesUpForALostCall) {
  JudgeBench c(kOneRuns);
  fail_task(c);
  c.call(Decline{}, kLost);
  c.cut_stream();
  c.subscribe();
  c.review();
  EXPECT_EQ(c.rules(), "misses-goal");
}

TEST(Review, ALostLaunchNeedsAQuestionOnlyAfterANewSubscription) {
  for (const bool subscribes_again : {false, true}) {
    JudgeBench c;
    c.launch("t", kLost);
    if (subscribes_again) c.subscribe();
    c.review();
    EXPECT_EQ(c.rules(), subscribes_again ? "does-not-reconcile" : "");
  }
}

TEST(Review, OneQuestionWithoutAnAnswerIsNotEnough) {
  JudgeBench c;
  c.launch("t", kLost);
  c.subscribe();
  c.ask("t");
  c.review();
  c.expect("does-not-reconcile", "too early");
}

TEST(Review, AGoalThatWasMetMustHoldAgainAfterTheStreamWasEnded) {
  JudgeBench c(kOneRuns);
  c.run("t");
  c.review();
  EXPECT_EQ(c.rules(), "");
  c.come_back();
  c.run("u");
  EXPECT_EQ(c.rules(), "misses-goal");
}

}  // namespace
}  // namespace meseta::harness::judging
