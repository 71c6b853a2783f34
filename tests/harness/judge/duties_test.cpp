// A framework must subscribe again, acknowledge updates, and end in order.
#include "tests/harness/judge/judge_bench.hpp"

namespace meseta::harness::judging {
namespace {

TEST(Judge, NoSubscriptionHidesItsConsequences) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.is("t", State::Failed);
  c.tell("t", State::Failed, 2);
  c.launch("u", kLost);
  c.end_stream();
  EXPECT_EQ(c.rules(), "does-not-resubscribe");
}

TEST(Judge, NeitherAnUpdateOfTheFrameworkNorALostAnswerIsASubscription) {
  JudgeBench c;
  c.run("t");
  c.judge.stream_ended();
  c.event(Subscribed{c.link.framework});
  c.subscribe(1, kLost);
  c.expect("does-not-resubscribe", "heartbeat");
}

TEST(Judge, ANewIdMustLeaveNoTask) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.restart();
  c.subscribe(2);
  c.run("t");
  c.come_back(2);
  c.expect("new-framework-id", "MESETA_FOLDER");
}

TEST(Judge, ANewIdIsRightAfterALostAnswerOrARemoval) {
  JudgeBench c;
  c.run("t");
  c.event(FrameworkError{Text("Framework has been removed")});
  c.judge.on_disconnect(c.link);
  c.subscribe(2, kLost);
  c.subscribe(3);
  c.come_back(3);
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, EachFrameworkOfACommandMustComeBack) {
  JudgeBench c;
  const auto first = c.link;
  c.subscribe(2);
  const auto second = std::exchange(c.link, first);
  c.run("t");
  c.link = second;
  c.come_back(2);
  EXPECT_EQ(c.rules(), "does-not-resubscribe");
}

TEST(Judge, AMissingAcknowledgementHidesItsConsequences) {
  JudgeBench c("external.tasks.running == 1");
  c.launch("t");
  c.is("t", State::Finished);
  c.come_back();
  c.tell("t", State::Starting, 1);
  c.expect("does-not-acknowledge", "every update");
}

TEST(Judge, TheAdviceForAnUnacknowledgedUpdateDependsOnTheLaterOnes) {
  for (const bool acknowledges_later_one : {false, true}) {
    JudgeBench c;
    c.run("t");
    c.come_back();
    c.launch("u");
    c.is("u", State::Running);
    c.tell("u", State::Running, 1);
    if (acknowledges_later_one) c.run("v");
    c.expect("does-not-acknowledge", acknowledges_later_one ? "every update" : "has not read");
  }
}

TEST(Judge, RefusedCallsAreNotReportedAsNeverMade) {
  JudgeBench c;
  c.launch("t", kLost);
  c.come_back();
  c.judge.on_refusal(400, "wrong Mesos-Stream-Id");
  c.expect("does-not-reconcile", "wrong Mesos-Stream-Id");
}

TEST(Judge, ACrashIsNotBlamedOnARepeatedUpdateIfAnotherEventCameLater) {
  JudgeBench c;
  c.run("t");
  c.finish("t");
  c.tell("t", State::Finished, 2);
  c.event(Rescind{});
  c.exit({.status = 1});
  ASSERT_EQ(c.rules(), "crashed");
  EXPECT_EQ(c.findings[0].repair.find("arrive twice"), std::string::npos);
  EXPECT_TRUE(c.findings[0].story.end()[-2].ends_with("gets the event 'rescind'"));
}

TEST(Judge, ARedirectThatIsNotFollowedIsNamed) {
  JudgeBench c;
  c.run("t");
  c.end_stream();
  c.judge.on_refusal(307, "This master is not the leader");
  c.expect("does-not-resubscribe", "Location");
}

TEST(Judge, ARepeatedUpdateNeedsAnAcknowledgement) {
  JudgeBench c;
  c.run("t");
  c.come_back();
  c.tell("t", State::Running, 1);
  c.expect("does-not-acknowledge", "each time");
}

TEST(Judge, AnAcknowledgementNeedsTheUuid) {
  JudgeBench c;
  c.run("t");
  c.come_back();
  c.tell("t", State::Running, 5);
  c.ack("t", 6);
  c.expect("does-not-acknowledge", "a different uuid");
}

TEST(Judge, AnOperationNeedsAnAcknowledgement) {
  JudgeBench c;
  c.run("t");
  c.come_back();
  for (const char* id : {"a", "b"}) {
    c.event(OperationUpdateForward{{.agent = kAgent, .operation = Text(id), .uuid = {0, 1}}});
  }
  c.call(OperationAck{kAgent, Text("b"), {0, 1}});
  c.expect("does-not-acknowledge", "OPERATION");
  EXPECT_EQ(c.findings.at(0).count, 1);
}

TEST(Judge, LostAndCrossedAcknowledgementsAreNoMistakes) {
  JudgeBench c;
  c.run("t");
  c.run("u");
  c.tell("u", State::Running, 4);
  c.come_back();
  c.tell("t", State::Running, 5);
  c.ack("t", 5, kLost);
  c.tell("t", State::Running, 5);
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ASlowFrameworkMayHaveABacklog) {
  JudgeBench c;
  c.come_back();
  for (int i = 0; i < 500; ++i) {
    c.run(std::to_string(i));
  }
  for (int i = 0; i < 500; ++i) c.tell(std::to_string(i), State::Running, 7);
  c.wait(seconds(18));
  c.ack("0", 7);
  int next = 0;
  EXPECT_EQ(c.rules([&] { c.ack(std::to_string(++next), 7); }), "");
}

TEST(Judge, ShortTasksAreAlwaysInFlight) {
  JudgeBench c("external.tasks.running == 1");
  c.come_back();
  c.wait(seconds(19));
  int n = 0;
  const auto churn = [&] {
    c.ack(std::to_string(n), 2);
    const std::string id = std::to_string(++n);
    c.run(id);
    c.is(id, State::Finished);
    c.tell(id, State::Finished, 2);
  };
  churn();
  EXPECT_EQ(c.rules(churn), "");
}

TEST(Judge, ARefusedLaunchCountsOnlyIfTasksAreMissing) {
  for (const auto& [wanted, rules] :
       {std::pair{"0", "misses-goal"}, {"1", ""}, {"2", "does-not-reconcile"}}) {
    JudgeBench c(std::string("external.tasks.running == ") + wanted);
    c.launch("t", FrameworkObserver::Fate::Refused);
    c.run("u");
    c.come_back();
    EXPECT_EQ(c.judge.meets_goals(), *wanted == '1');
    EXPECT_EQ(c.rules(), rules);
  }
}

TEST(Judge, ACrashAfterARepeatedUpdateHasItsStory) {
  JudgeBench c;
  c.run("t");
  c.finish("t");
  c.tell("t", State::Finished, 2);
  c.exit({.status = 1});
  c.expect("crashed", "twice");
  EXPECT_EQ(c.findings.at(0).task, "t");
}

TEST(Judge, AFailureStatusIsACrash) {
  JudgeBench c("external.tasks.running == 1");
  c.launch("t", kLost);
  c.exit({.status = 1});
  EXPECT_EQ(c.rules(), "crashed");
}

TEST(Judge, AFailureStatusAfterTeardownNeedsAFaultOrAFailedTask) {
  for (const auto& [end, rules] :
       {std::pair{State::Finished, "ends-with-failure"}, {State::Failed, "ends-with-failure?"}}) {
    JudgeBench c;
    c.run("t");
    c.is("t", end);
    c.tell("t", end);
    c.call(Teardown{});
    c.exit({.status = 1});
    EXPECT_EQ(c.rules(), rules);
    EXPECT_TRUE(c.verdict.abandoned);
  }
}

TEST(Judge, ATeardownAfterAFaultIsGivingUpUnlessTheWorkIsDone) {
  for (const auto& [fault, done] : {std::pair{true, false}, {true, true}, {false, false}}) {
    JudgeBench c;
    c.run("t");
    if (fault) c.judge.on_fault("the master fails over", "");
    if (done) c.finish("t");
    c.call(Teardown{});
    c.exit({});
    EXPECT_EQ(c.rules(), "");
    EXPECT_EQ(c.verdict.abandoned, fault && !done);
  }
}

TEST(Judge, AFailureStatusAfterAFaultAndTeardownIsAWarning) {
  JudgeBench c;
  c.run("t");
  c.call(Teardown{}, kLost);
  c.exit({.status = 1});
  c.expect("ends-with-failure?", "exception");
}

TEST(Judge, ASignalAfterTeardownIsACrash) {
  JudgeBench c;
  c.run("t");
  c.call(Teardown{});
  c.exit({.signal = 11});
  EXPECT_EQ(c.rules(), "crashed");
}

TEST(Judge, ASupervisorTakesBackAnExit) {
  JudgeBench c;
  c.run("t");
  c.exit({.status = 1});
  c.judge.command_started();
  c.subscribe();
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, AnEndInOrderMustMeetItsOwnGoals) {
  for (const auto& [goal, rules] : {std::pair{"external.tasks.running == 1", "misses-goal"},
                                    {"external.tasks.finished == 1", ""},
                                    {"tasks.lost == 0", "misses-goal?"}}) {
    for (const bool teardown : {true, false}) {
      JudgeBench c(goal);
      c.run("t");
      c.finish("t");
      if (teardown) c.call(Teardown{});
      c.exit({});
      EXPECT_EQ(c.rules(), rules);
    }
  }
}

TEST(Judge, TasksThatOutliveATeardownAreNoMistake) {
  JudgeBench c("external.tasks.running == 0");
  c.run("t");
  c.call(Teardown{}, kLost);
  c.exit({});
  EXPECT_EQ(c.rules(), "misses-goal?");
}

TEST(Judge, AnEndWithTheFailoverTimeoutIsNoFailure) {
  for (const Duration timeout : {Duration{}, seconds(5)}) {
    JudgeBench c("external.tasks.running == 1");
    c.subscribe(1, kArrives, timeout);
    c.run("t");
    c.cut_stream();
    if (timeout > Duration{}) c.event(FrameworkError{Text("Framework has been removed")});
    c.is("t", State::Killed);
    c.exit({.status = 1});
    EXPECT_EQ(c.rules(), "ends-with-stream?");
  }
}

TEST(Judge, NoFailoverTimeoutExcusesNoOtherCrash) {
  JudgeBench c;
  c.subscribe(1, kArrives, {});
  c.run("t");
  c.judge.on_fault("an update arrives twice", "a-1");
  c.exit({.status = 1});
  EXPECT_EQ(c.rules(), "crashed");
}

TEST(Judge, ASparedFrameworkIsJudgedOnTheStreamThatItHas) {
  JudgeBench c;
  EXPECT_FALSE(c.judge.keep_streams_open());
  c.subscribe(1, kArrives, {});
  c.run("t");
  c.tell("t", State::Lost);
  c.launch("lost", kLost);
  c.run("u");
  c.tell("u", State::Running, 5);
  EXPECT_TRUE(c.judge.keep_streams_open());
  EXPECT_EQ(c.rules(), "does-not-acknowledge ends-with-stream?");
}

TEST(Judge, AnEndMustLeaveNoTask) {
  JudgeBench c;
  c.run("t");
  c.exit({});
  c.expect("does-not-resubscribe", "TEARDOWN");
}

TEST(Judge, ALostKillLeavesItsTask) {
  for (const auto& [fate, rules] : {std::pair{kArrives, ""}, {kLost, "does-not-resubscribe"}}) {
    JudgeBench c;
    c.run("t");
    c.call(Kill{.task = Text("t")}, fate);
    c.exit({});
    EXPECT_EQ(c.rules(), rules);
  }
}

TEST(Judge, WithoutAFailoverTimeoutNoTaskIsLeft) {
  JudgeBench c;
  c.subscribe(1, kArrives, {});
  c.run("t");
  c.exit({});
  EXPECT_EQ(c.rules(), "does-not-resubscribe?");
}

}  // namespace
}  // namespace meseta::harness::judging
