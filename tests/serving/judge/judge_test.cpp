#include "serving/judge/judge.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "engine/event/bodies.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::serving {
namespace {

constexpr auto kLost = Witness::Fate::Lost;
constexpr auto kArrives = Witness::Fate::Arrives;
constexpr AgentId kAgent{1, 1, {}};
using State = TaskState;

// Plays a framework and its cluster. The command has started and subscribed.
class Court {
 public:
  explicit Court(const std::string& goal = "", std::size_t tasks_max = 1'000, bool shared = false)
      : judge({.clock = [this] { return now_; },
               .goals = goal.empty() ? std::vector<Goal>{} : std::vector{*parse_goal(goal, {})},
               .cluster_goals =
                   [goal] {
                     return std::vector<GoalResult>{{goal, Measure::count(3), false}};
                   },
               .tasks_max = tasks_max,
               .shares_cluster = shared,
               .elapsed = [this] { return now_ - Time{} + stalled; }}) {
    judge.command_started();
    subscribe();
  }

  template <class T>
  void call(T body, Witness::Fate fate = kArrives) {
    judge.called(link, bodies_.make(std::move(body)), fate);
  }
  template <class T>
  void event(T body, Witness::Fate fate = kArrives) {
    judge.told(link, bodies_.make(std::move(body)), fate);
  }
  void wait(Duration span) { now_ = now_ + span; }
  void subscribe(std::uint32_t id = 1, Witness::Fate answer = kArrives,
                 Duration failover = hours(1)) {
    link = {.number = link.number + 1, .framework = {1, id, {}}};
    call(Subscribe{.framework = link.framework,
                   .info = make_ref<FrameworkInfo>(FrameworkInfo{.failover_timeout = failover})});
    event(Subscribed{link.framework}, answer);
  }
  void launch(const std::string& id, Witness::Fate fate = kArrives) {
    call(launch_on({}, {make_ref<TaskInfo>(TaskInfo{.name = Text(id)})}), fate);
  }
  void is(const std::string& id, State state, const char* host = "a-1") {
    judge.task_is({link.framework, Text(id), host}, state);
  }
  void tell(const std::string& id, State state, std::uint64_t uuid = 0,
            Witness::Fate fate = kArrives) {
    event(UpdateForward{{.framework = link.framework,
                         .agent = kAgent,
                         .task = Text(id),
                         .uuid = {0, uuid},
                         .state = state}},
          fate);
  }
  void ack(const std::string& id, std::uint64_t uuid, Witness::Fate fate = kArrives) {
    call(Ack{kAgent, Text(id), {0, uuid}}, fate);
  }
  void ask(const std::string& id) { call(Reconcile{{{Text(id), kAgent}}}); }
  void run(const std::string& id) {
    launch(id);
    is(id, State::Running);
    tell(id, State::Running, 1);
    ack(id, 1);
  }
  void finish(const std::string& id) {
    is(id, State::Finished);
    tell(id, State::Finished, 2);
    ack(id, 2);
  }
  void end_stream() {
    wait(seconds(10));
    judge.stream_ended();
    judge.disconnected(link);
    deadline_ = now_ + seconds(20);
  }
  void come_back(std::uint32_t id = 1) {
    end_stream();
    wait(seconds(1));
    subscribe(id);
  }
  void restart() {
    judge.command_killed();
    judge.disconnected(link);
    judge.command_started();
  }
  void exit(Judge::Exit how) {
    judge.disconnected(link);
    judge.command_exited(how);
  }

  // The rules of the verdict, with a `?` after each warning.
  std::string rules(const std::function<void()>& meanwhile = [] {}) {
    now_ = std::max(now_, deadline_);
    for (const Time last = now_ + seconds(42); now_ <= last; wait(milliseconds(250)), meanwhile()) {
      const auto given = judge.verdict();
      if (!given) continue;
      findings = given->findings;
      std::string all = given->untested.empty() ? "" : "untested";
      for (const Finding& one : findings)
        all += (all.empty() ? "" : " ") + one.rule + (one.warning ? "?" : "");
      return all;
    }
    return "no verdict";
  }
  void expect(const std::string& expected, const std::string& advice) {
    ASSERT_EQ(rules(), expected);
    EXPECT_NE(findings[0].repair.find(advice), std::string::npos) << findings[0].repair;
  }

  Judge judge;
  Witness::Connection link;
  std::vector<Finding> findings;
  Duration stalled;  // What a busy machine has taken.

 private:
  Bodies bodies_;
  Time now_ = Time{} + hours(1);
  Time deadline_;
};

TEST(Judge, AStoryHasTheLaunchTheFaultsOfItsAgentAndTheTruth) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.wait(seconds(2));
  c.judge.happened("a-2 is lost", "a-2");
  c.judge.happened("a-1 is lost", "a-1");
  c.is("t", State::Lost);
  c.tell("t", State::Lost, 0, kLost);
  c.come_back();
  c.expect("does-not-reconcile", "never called");
  EXPECT_EQ(c.findings.at(0).docs, "docs/frameworks/findings.md#does-not-reconcile");
  const std::vector<std::string> story{
      "  0.0 s  the framework launches 't' on a-1",
      "  0.0 s  the framework is told TASK_RUNNING",
      "  2.0 s  a-1 is lost",
      "  2.0 s  the task ends with its agent",
      "  2.0 s  the update TASK_LOST is lost on its way",
      " 12.0 s  all faults have healed, and the stream is ended",
      " 13.0 s  the framework subscribes again",
      "    now  't' has ended; the framework was last told TASK_RUNNING"};
  EXPECT_EQ(c.findings.at(0).story, story);
}

TEST(Judge, FaultsOfAgentsDoNotPushAFailoverOutOfAStory) {
  Court c;
  c.judge.happened("the master fails over", "");
  for (const char* host : {"a-1", "a-2", "a-3"}) c.judge.happened("an agent is lost", host);
  c.judge.refused(503, "no leader\n");
  c.exit({.status = 1});
  ASSERT_EQ(c.rules(), "crashed");
  EXPECT_EQ(c.findings[0].story.at(2), "  0.0 s  the master fails over");
  EXPECT_EQ(c.findings[0].story.at(5), "  0.0 s  a call is refused with 503: no leader");
}

TEST(Judge, AStoryHasTheFailoverThatTookALaunch) {
  Court c;
  c.judge.happened("the master fails over", "");
  c.link.number = 0;
  c.launch("t", kLost);
  c.link.number = 1;
  c.come_back();
  ASSERT_EQ(c.rules(), "does-not-reconcile");
  EXPECT_EQ(c.findings[0].story.at(0), "  0.0 s  the master fails over");
}

TEST(Judge, AnEmptyListDoesNotFindALostLaunch) {
  Court c;
  c.launch("t", kLost);
  c.come_back();
  c.call(Reconcile{});
  c.expect("does-not-reconcile", "only with an empty list");
}

TEST(Judge, ReconcilingAtTheStartIsNotEnough) {
  Court c;
  c.call(Reconcile{});
  c.launch("t", kLost);
  c.come_back();
  c.expect("does-not-reconcile", "since it subscribed again");
}

TEST(Judge, OneQuestionWithoutAnAnswerIsNotEnough) {
  Court c;
  c.launch("t", kLost);
  c.come_back();
  c.ask("t");
  c.expect("does-not-reconcile", "too early");
}

TEST(Judge, EachTaskOfAGroupMustBeNamed) {
  Court c;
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
  Court c;
  c.launch("t", kLost);
  c.come_back();
  c.wait(seconds(15));
  c.ask("t");
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ALateSubscriptionHasItsTimeToReconcile) {
  Court c;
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
  Court c;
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
  Court c;
  c.run("t");
  c.finish("t");
  c.tell("t", State::Running, 1);
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, WhatTheMasterDoesNotKnowIsNoMistake) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.is("t", State::Lost);
  c.come_back();
  c.call(Reconcile{});
  c.tell("t", State::Running);
  EXPECT_EQ(c.rules(), "misses-goal?");
}

TEST(Judge, NamedTasksDoNotFindALostOne) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.tell("t", State::Lost);
  c.run("u");
  c.come_back();
  c.ask("u");
  c.expect("lost-task-runs", "only tasks that it names");
}

TEST(Judge, ALostTaskThatReturnsAfterTheEmptyListIsNoMistake) {
  Court c;
  c.run("t");
  c.tell("t", State::Lost);
  c.come_back();
  c.call(Reconcile{});
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, NoReconciliationIsOneMistake) {
  Court c;
  c.run("t");
  c.tell("t", State::Lost);
  c.launch("u", kLost);
  c.come_back();
  EXPECT_EQ(c.rules(), "does-not-reconcile");
}

TEST(Judge, AReturnedTaskThatIsIgnoredMissesTheGoal) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.tell("t", State::Lost);
  c.run("u");
  c.come_back();
  c.call(Reconcile{});
  c.tell("t", State::Running);
  c.expect("misses-goal", "has returned");
}

TEST(Judge, ANewProcessNeedNotRememberTasks) {
  Court c;
  c.run("t");
  c.restart();
  c.is("t", State::Lost);
  c.subscribe();
  c.come_back();
  c.call(Reconcile{});
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, NoSubscriptionHidesItsConsequences) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.is("t", State::Failed);
  c.tell("t", State::Failed, 2);
  c.launch("u", kLost);
  c.end_stream();
  EXPECT_EQ(c.rules(), "does-not-resubscribe");
}

TEST(Judge, NeitherAnUpdateOfTheFrameworkNorALostAnswerIsASubscription) {
  Court c;
  c.run("t");
  c.judge.stream_ended();
  c.event(Subscribed{c.link.framework});
  c.subscribe(1, kLost);
  c.expect("does-not-resubscribe", "heartbeat");
}

TEST(Judge, ANewIdMustLeaveNoTask) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.restart();
  c.subscribe(2);
  c.run("t");
  c.come_back(2);
  c.expect("new-framework-id", "MESETA_FOLDER");
}

TEST(Judge, ANewIdIsRightAfterALostAnswerOrARemoval) {
  Court c;
  c.run("t");
  c.event(FrameworkError{Text("Framework has been removed")});
  c.judge.disconnected(c.link);
  c.subscribe(2, kLost);
  c.subscribe(3);
  c.come_back(3);
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, EachFrameworkOfACommandMustComeBack) {
  Court c;
  const auto first = c.link;
  c.subscribe(2);
  const auto second = std::exchange(c.link, first);
  c.run("t");
  c.link = second;
  c.come_back(2);
  EXPECT_EQ(c.rules(), "does-not-resubscribe");
}

TEST(Judge, AMissingAcknowledgementHidesItsConsequences) {
  Court c("external.tasks.running == 1");
  c.launch("t");
  c.is("t", State::Finished);
  c.come_back();
  c.tell("t", State::Starting, 1);
  c.expect("does-not-acknowledge", "every update");
}

TEST(Judge, ARepeatedUpdateNeedsAnAcknowledgement) {
  Court c;
  c.run("t");
  c.come_back();
  c.tell("t", State::Running, 1);
  c.expect("does-not-acknowledge", "each time");
}

TEST(Judge, AnAcknowledgementNeedsTheUuid) {
  Court c;
  c.run("t");
  c.come_back();
  c.tell("t", State::Running, 5);
  c.ack("t", 6);
  c.expect("does-not-acknowledge", "another uuid");
}

TEST(Judge, AnOperationNeedsAnAcknowledgement) {
  Court c;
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
  Court c;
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
  Court c;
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
  Court c("external.tasks.running == 1");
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
    Court c(std::string("external.tasks.running == ") + wanted);
    c.launch("t", Witness::Fate::Refused);
    c.run("u");
    c.come_back();
    EXPECT_EQ(c.judge.meets_goals(), *wanted == '1');
    EXPECT_EQ(c.rules(), rules);
  }
}

TEST(Judge, ACrashAfterARepeatedUpdateHasItsStory) {
  Court c;
  c.run("t");
  c.finish("t");
  c.tell("t", State::Finished, 2);
  c.exit({.status = 1});
  c.expect("crashed", "twice");
  EXPECT_EQ(c.findings.at(0).task, "t");
}

TEST(Judge, AFailureStatusIsACrash) {
  Court c("external.tasks.running == 1");
  c.launch("t", kLost);
  c.exit({.status = 1});
  EXPECT_EQ(c.rules(), "crashed");
}

TEST(Judge, AFailureStatusAfterTeardownIsAWarning) {
  Court c;
  c.run("t");
  c.call(Teardown{}, kLost);
  c.exit({.status = 1});
  c.expect("crashed?", "exception");
}

TEST(Judge, ASignalAfterTeardownIsACrash) {
  Court c;
  c.run("t");
  c.call(Teardown{});
  c.exit({.signal = 11});
  EXPECT_EQ(c.rules(), "crashed");
}

TEST(Judge, ASupervisorTakesBackAnExit) {
  Court c;
  c.run("t");
  c.exit({.status = 1});
  c.judge.command_started();
  c.subscribe();
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, AnEndInOrderNeverFails) {
  Court c("external.tasks.running == 1");
  c.run("t");
  c.finish("t");
  c.exit({});
  EXPECT_EQ(c.rules(), "misses-goal?");
}

TEST(Judge, AnEndMustLeaveNoTask) {
  Court c;
  c.run("t");
  c.exit({});
  c.expect("does-not-resubscribe", "TEARDOWN");
}

TEST(Judge, ALostKillLeavesItsTask) {
  for (const auto& [fate, rules] : {std::pair{kArrives, ""}, {kLost, "does-not-resubscribe"}}) {
    Court c;
    c.run("t");
    c.call(Kill{.task = Text("t")}, fate);
    c.exit({});
    EXPECT_EQ(c.rules(), rules);
  }
}

TEST(Judge, WithoutAFailoverTimeoutNoTaskIsLeft) {
  Court c;
  c.subscribe(1, kArrives, {});
  c.run("t");
  c.exit({});
  EXPECT_EQ(c.rules(), "does-not-resubscribe?");
}

TEST(Judge, ARefusedLaunchIsATest) {
  Court c;
  c.launch("t", Witness::Fate::Refused);
  c.call(Teardown{});
  c.exit({});
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ALaunchThatAFaultKeptInTheFrameworkIsATest) {
  for (const bool fault : {true, false}) {
    Court c;
    if (fault) c.judge.happened("its stream breaks", "");
    c.ask("t");
    c.call(Teardown{});
    c.exit({});
    EXPECT_EQ(c.rules(), fault ? "" : "untested");
  }
}

TEST(Judge, NoLaunchIsNoPass) {
  Court c;
  c.come_back();
  EXPECT_EQ(c.rules(), "untested");
}

TEST(Judge, OnlyInvalidTasksAreNoPass) {
  Court c;
  c.launch("t");
  c.tell("t", State::Error);
  c.come_back();
  EXPECT_EQ(c.rules(), "untested");
}

TEST(Judge, GoalsOfTheClusterCount) {
  Court c("tasks.lost == 0");
  c.run("t");
  c.come_back();
  EXPECT_EQ(c.rules(), "misses-goal");
}

TEST(Judge, AmongOtherFrameworksOnlyItsOwnGoalsFail) {
  for (const auto& [goal, rules] : {std::pair{"tasks.lost == 0", "misses-goal?"},
                                    {"external.tasks.running == 2", "misses-goal"}}) {
    Court c(goal, 1'000, /*shared=*/true);
    c.run("t");
    c.come_back();
    EXPECT_EQ(c.rules(), rules);
  }
}

TEST(Judge, AReusedIdCanRunOnTwoMachines) {
  Court c("external.tasks.running == 1");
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
  Court c;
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
  Court c;
  c.run("t");
  for (int i = 0; i < 50; ++i) c.judge.refused(503, "no leader");
  c.come_back();
  EXPECT_EQ(c.rules(), "no-backoff?");
}

TEST(Judge, ABusyMachineDoesNotShortenAPause) {
  Court c;
  c.run("t");
  for (int i = 0; i < 50; ++i) {
    c.judge.refused(503, "no leader");
    c.wait(milliseconds(10));
    c.stalled = c.stalled + milliseconds(90);
  }
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ARefusedAnswerToEachOfferIsNoRetry) {
  Court c;
  c.run("t");
  for (std::uint32_t n = 1; n <= 100; ++n) c.event(Offers{{Offer{.id = {1, n, {}}}}});
  c.judge.disconnected(c.link);
  for (int i = 0; i < 100; ++i) c.judge.refused(503, "no leader");
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, ACallForEachUpdateIsNoRetry) {
  Court c;
  for (int i = 0; i < 100; ++i) c.run(std::to_string(i));
  for (int i = 0; i < 100; ++i) c.call(Revive{});
  c.come_back();
  EXPECT_EQ(c.rules(), "");
}

TEST(Judge, SettledTasksAreForgotten) {
  Court c;
  c.launch("t", kLost);
  for (int i = 0; i < 100'000; ++i) {
    c.run(std::to_string(i));
    c.finish(std::to_string(i));
  }
  c.come_back();
  EXPECT_EQ(c.rules(), "does-not-reconcile");
}

TEST(Judge, TooManyOpenTasksAreNoPass) {
  Court c("", 10);
  for (int i = 0; i < 20; ++i) c.run(std::to_string(i));
  c.come_back();
  EXPECT_EQ(c.rules(), "untested");
}

TEST(Judge, AnIdStaysText) {
  Court c;
  c.launch("a\n\033b", kLost);
  c.come_back();
  EXPECT_EQ(c.rules(), "does-not-reconcile");
  EXPECT_EQ(c.findings.at(0).task, "a??b");
}

TEST(JudgedGoals, AreRefusedWhereTheyCannotBeKnown) {
  Scenario scenario;
  scenario.goals = {{.expr = "external.tasks.running == 4"}};
  EXPECT_TRUE(judged_goals("s.yaml", scenario));
  EXPECT_FALSE(cli::goals_of("s.yaml", scenario));
  for (const char* wrong :
       {"external.tasks.runing == 4", "external.tasks.running == 4 from 1m", "wall < 5s"}) {
    scenario.goals = {{.expr = wrong}};
    EXPECT_FALSE(judged_goals("s.yaml", scenario)) << wrong;
  }
}

}  // namespace
}  // namespace meseta::serving
