// What a framework must learn about its tasks, and their stories.
#include "tests/harness/judge/judge_bench.hpp"

namespace meseta::harness::judging {
namespace {

TEST(Judge, AStoryHasTheLaunchTheFaultsOfItsAgentAndTheTruth) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.wait(seconds(2));
  c.judge.on_fault("a-2 is lost", "a-2");
  c.judge.on_fault("a-1 is lost", "a-1");
  c.is("t", State::Lost);
  c.tell("t", State::Lost, 0, kLost);
  c.come_back();
  c.expect("does-not-reconcile", "never called");
  EXPECT_EQ(c.findings.at(0).docs, "docs/reference/check.md#does-not-reconcile");
  const std::vector<std::string> story{
      "  0.0 s  the framework launches 't' on a-1",
      "  0.0 s  the framework is told TASK_RUNNING",
      "  2.0 s  a-1 is lost",
      "  2.0 s  the task ends with its agent",
      "  2.0 s  the update TASK_LOST is lost in transit",
      " 12.0 s  all faults have healed, and the stream is ended",
      " 13.0 s  the framework subscribes again",
      "    now  't' has ended; the framework was last told TASK_RUNNING"};
  EXPECT_EQ(c.findings.at(0).story, story);
}

TEST(Judge, FaultsOfAgentsDoNotPushAFailoverOutOfAStory) {
  JudgeBench c;
  c.judge.on_fault("the master fails over", "");
  for (const char* host : {"a-1", "a-2", "a-3"}) c.judge.on_fault("an agent is lost", host);
  c.judge.on_refusal(503, "no leader\n");
  c.exit({.status = 1});
  ASSERT_EQ(c.rules(), "crashed");
  EXPECT_EQ(c.findings[0].story.at(2), "  0.0 s  the master fails over");
  EXPECT_EQ(c.findings[0].story.at(5), "  0.0 s  a call is refused with 503: no leader");
}

TEST(Judge, AStoryHasTheFailoverThatTookALaunch) {
  JudgeBench c;
  c.judge.on_fault("the master fails over", "");
  c.link.number = 0;
  c.launch("t", kLost);
  c.link.number = 1;
  c.come_back();
  ASSERT_EQ(c.rules(), "does-not-reconcile");
  EXPECT_EQ(c.findings[0].story.at(0), "  0.0 s  the master fails over");
}

TEST(Judge, AnEmptyListDoesNotFindALostLaunch) {
  JudgeBench c;
  c.launch("t", kLost);
  c.come_back();
  c.call(Reconcile{});
  c.expect("does-not-reconcile", "only with an empty list");
}

TEST(Judge, ReconcilingAtTheStartIsNotEnough) {
  JudgeBench c;
  c.call(Reconcile{});
  c.launch("t", kLost);
  c.come_back();
  c.expect("does-not-reconcile", "since it subscribed again");
}

TEST(Judge, OneQuestionWithoutAnAnswerIsNotEnough) {
  JudgeBench c;
  c.launch("t", kLost);
  c.come_back();
  c.ask("t");
  c.expect("does-not-reconcile", "too early");
}

TEST(Judge, EachTaskOfAGroupMustBeNamed) {
  JudgeBench c;
  Operation::LaunchGroup group;
  for (const char* id : {"a", "b", "c"})
    group.tasks.push_back(make_ref<TaskInfo>(TaskInfo{.name = Text(id)}));
  c.call(Accept{.operations = {{.content = group}}}, kLost);
  c.come_back();
  c.ask("a");
  c.tell("a", State::Lost);
  c.expect("does-not-reconcile", "leaves out");
  EXPECT_EQ(c.findings.at(0).count, 2);
}

TEST(Judge, AFrameworkThatStillAsksPasses) {
  JudgeBench c;
  c.launch("t", kLost);
  c.come_back();
  c.wait(seconds(15));
  c.ask("t");
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ALateSubscriptionHasItsTimeToReconcile) {
  JudgeBench c;
  c.launch("t", kLost);
  c.end_stream();
  c.wait(seconds(19));
  c.subscribe();
  int turns = 0;
  const auto ask_late = [&] {
    if (++turns == 60) c.tell("t", State::Lost);
  };
  EXPECT_EQ(c.rules(ask_late), "");
}

TEST(Judge, EachEndIsTrueOfATaskThatHasEndedOrNeverStarted) {
  JudgeBench c;
  for (const State told : {State::Lost, State::Unknown, State::Unreachable, State::Gone,
                           State::Killed, State::Dropped, State::Error}) {
    const std::string id(to_string(told));
    c.run(id);
    c.is(id, State::Finished);
    c.tell(id, told);
    c.launch(id + "2");
    c.tell(id + "2", told);
  }
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, AnOldUpdateRevivesNoTask) {
  JudgeBench c;
  c.run("t");
  c.finish("t");
  c.tell("t", State::Running, 1);
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, WhatTheMasterDoesNotKnowIsNoMistake) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.is("t", State::Lost);
  c.come_back();
  c.call(Reconcile{});
  c.tell("t", State::Running);
  EXPECT_EQ(c.rules(), "misses-goal?");
}

TEST(Judge, NamedTasksDoNotFindALostOne) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.tell("t", State::Lost);
  c.run("u");
  c.come_back();
  c.ask("u");
  c.expect("lost-task-runs", "only tasks that it names");
}

TEST(Judge, ALostTaskThatReturnsAfterTheEmptyListIsNoMistake) {
  JudgeBench c;
  c.run("t");
  c.tell("t", State::Lost);
  c.come_back();
  c.call(Reconcile{});
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, NoReconciliationIsOneMistake) {
  JudgeBench c;
  c.run("t");
  c.tell("t", State::Lost);
  c.launch("u", kLost);
  c.come_back();
  EXPECT_EQ(c.rules(), "does-not-reconcile");
}

TEST(Judge, AReturnedTaskThatIsIgnoredMissesTheGoal) {
  JudgeBench c("external.tasks.running == 1");
  c.run("t");
  c.tell("t", State::Lost);
  c.run("u");
  c.come_back();
  c.call(Reconcile{});
  c.tell("t", State::Running);
  c.expect("misses-goal", "has reappeared");
}

TEST(Judge, ANewProcessNeedNotRememberTasks) {
  JudgeBench c;
  c.run("t");
  c.restart();
  c.is("t", State::Lost);
  c.subscribe();
  c.come_back();
  c.call(Reconcile{});
  EXPECT_EQ(c.rules(), "");
}

}  // namespace
}  // namespace meseta::harness::judging
