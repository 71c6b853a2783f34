#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "testing/matchers.hpp"
#include "tests/testing/policies.hpp"

namespace meseta::test {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

Outcome run_keeper(const Scenario& scenario, Mistake mistake) {
  Keeper keeper(mistake);
  return run(scenario, keeper);
}

std::string printed(const Outcome& outcome) { return (std::ostringstream() << outcome).str(); }

TEST(TestRun, ACorrectPolicyPassesAndCanBeInspected) {
  Keeper keeper;
  const Outcome outcome = run(with_partition(), keeper);
  EXPECT_THAT(outcome, AllOf(Passes(), Not(Breaks(Rule::Agreement)), Not(Misses(kThreeRun))));
  EXPECT_EQ(outcome.goals.at(0).value, "3");
  EXPECT_EQ(keeper.launched(), 4);
}

TEST(TestRun, EqualScenariosHaveEqualDigests) {
  Scenario scenario = with_partition();
  const std::string digest = run_keeper(scenario, Mistake::None).digest;
  EXPECT_EQ(run_keeper(scenario, Mistake::None).digest, digest);
  ++scenario.seed;
  EXPECT_NE(run_keeper(scenario, Mistake::None).digest, digest);
}

TEST(TestRun, ATaskThatIsNotReplacedMissesTheGoal) {
  const Outcome outcome = run_keeper(with_partition(), Mistake::NeverReplaces);
  EXPECT_THAT(outcome, AllOf(Misses(kThreeRun), Not(Passes()), Not(Misses("tasks.running == 4"))));
  EXPECT_THAT(outcome.broken_rules, IsEmpty());
  EXPECT_THAT(printed(outcome), HasSubstr("missed goal: tasks.running == 3; the value is 2\n"));
}

TEST(TestRun, ATaskThatThePolicyDoesNotKnowBreaksTheAgreement) {
  Scenario scenario = with_partition();
  scenario.goals.clear();
  EXPECT_THAT(run_keeper(scenario, Mistake::LeavesReplacedTasks),
              AllOf(Breaks(Rule::Agreement), Not(Breaks(Rule::NoException)), Not(Passes())));
}

TEST(TestRun, TheInvariantsOfThePolicyAreWatched) {
  const Outcome outcome = run_keeper(with_partition(), Mistake::ViolatesAfterLoss);
  EXPECT_THAT(outcome, AllOf(Breaks(Rule::Invariants), Not(Passes())));
  EXPECT_THAT(printed(outcome), HasSubstr("a task was lost"));
}

// The next reconciliation reports the task as gone, after which the policy replaces it.
TEST(TestRun, AnIgnoredFailureBreaksAnInvariantAlthoughTheGoalIsMetLater) {
  const Fault fault{
      .kind = Fault::Kind::KillTasks, .at = minutes(1), .size = 1'000'000, .agents = "agent-0000"};
  const Outcome outcome =
      run_keeper({.faults = {fault}, .goals = {kThreeRun}}, Mistake::IgnoresFailed);
  EXPECT_THAT(outcome, AllOf(Breaks(Rule::Invariants), Not(Misses(kThreeRun))));
  EXPECT_THAT(printed(outcome), HasSubstr("claims task task-1, although it was told TASK_FAILED"));
}

TEST(TestRun, AnExceptionIsTheOnlyBrokenRuleAndLeavesGoalsUnjudged) {
  const Outcome outcome = run_keeper(with_partition(), Mistake::ThrowsOnUnknownTask);
  EXPECT_THAT(outcome, AllOf(Breaks(Rule::NoException), Not(Passes())));
  EXPECT_THAT(
      outcome.broken_rules,
      ElementsAre(Field(&BrokenRule::message, "update() threw an exception: no such task")));
  EXPECT_EQ(outcome.goals.at(0).status, GoalOutcome::Status::NotJudged);
  EXPECT_THAT(run_keeper(with_partition(), Mistake::None), Passes());
}

TEST(TestRun, APolicyThatStartsNoTaskDoesNotPass) {
  for (const Mistake mistake : {Mistake::LaunchesNothing, Mistake::LaunchesInvalidTasks}) {
    const Outcome outcome = run_keeper({}, mistake);
    EXPECT_THAT(outcome, Not(Passes()));
    EXPECT_THAT(outcome.untested, ElementsAre("none of the policy's tasks started"));
  }
}

TEST(TestRun, APolicyCanLaunchAfterFaultsThatLastedAllTheTime) {
  const Fault fault{.kind = Fault::Kind::Crash, .heal = minutes(5), .framework = "under-test"};
  EXPECT_THAT(run_keeper({.faults = {fault}}, Mistake::None), Passes());
}

TEST(TestRun, AGoalThatIsNotJudgedDoesNotPass) {
  const Outcome outcome = run_keeper({.goals = {"tasks.lost == 0"}}, Mistake::None);
  EXPECT_THAT(outcome, AllOf(Not(Passes()), Not(Misses("tasks.lost == 0"))));
  EXPECT_THAT(outcome.untested, ElementsAre(HasSubstr("'tasks.lost == 0' was not evaluated")));
}

TEST(TestRun, AGoalMustGoOnHoldingAfterTheRecovery) {
  const Outcome outcome = run_keeper({.goals = {kThreeRun}}, Mistake::LaunchesOneMoreLate);
  EXPECT_THAT(outcome, Misses(kThreeRun));
  EXPECT_THAT(outcome.broken_rules, IsEmpty());
  EXPECT_THAT(printed(outcome), HasSubstr("s, after the goal had been met"));
}

TEST(TestRun, OutagesAreJudgedOverTheWholeRun) {
  const Scenario scenario{
      .faults = {{.kind = Fault::Kind::Lose, .at = minutes(1), .agents = "agent-0000"}},
      .goals = {"outage.longest < 3m", "outage.longest < 30s",
                "availability > 99% for under-test"}};
  const Outcome outcome = run_keeper(scenario, Mistake::None);
  EXPECT_THAT(outcome.untested, IsEmpty());
  EXPECT_THAT(outcome, AllOf(Not(Misses(scenario.goals[0])), Misses(scenario.goals[1]),
                             Not(Misses(scenario.goals[2]))));
  EXPECT_THAT(run_keeper(scenario, Mistake::NeverReplaces), Misses(scenario.goals[2]));
}

TEST(TestRun, APolicyWithShortTasksIsNotJudgedBetweenALaunchAndItsUpdate) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    Keeper keeper(Mistake::None, seconds(2));
    const Scenario scenario{.cluster = {.latency = milliseconds(100)},
                            .goals = {"outage.instance_seconds > 0"},
                            .duration = seconds(60 + static_cast<std::int64_t>(seed))};
    EXPECT_THAT(run(scenario, keeper), Passes());
  }
}

TEST(TestRun, APolicyThatStopsTheClockIsStopped) {
  EXPECT_THAT(printed(run_keeper({}, Mistake::StopsTheClock)), HasSubstr("clock cannot advance"));
}

TEST(TestRun, NothingIsJudgedWithoutAMasterOrAFramework) {
  for (const Fault& fault :
       {Fault{.kind = Fault::Kind::Lose, .at = minutes(1), .master = "leader"},
        Fault{.kind = Fault::Kind::Lose, .at = minutes(1), .framework = "under-test"}}) {
    const Outcome outcome = run_keeper({.faults = {fault}}, Mistake::None);
    EXPECT_THAT(outcome.broken_rules, IsEmpty());
    EXPECT_THAT(outcome.untested, ElementsAre(HasSubstr("a fault that never heals")));
  }
}

TEST(TestRun, ACorrectPolicyPassesFaultsThatLastForHours) {
  using enum Fault::Kind;
  const Fault drain{.kind = Drain, .at = seconds(10), .heal = minutes(1), .agents = "agent"};
  std::vector<std::vector<Fault>> cases{
      {{.kind = HungDisk, .heal = hours(2), .agents = "agent-0002"}},
      {{.kind = Pause, .at = milliseconds(500), .heal = hours(2), .master = "leader"}},
      {{.kind = Drain, .heal = seconds(18), .agents = "agent"},
       {.kind = Pause, .at = seconds(1), .heal = minutes(48), .master = "leader"}}};
  for (const Fault::Kind kind : {Crash, Pause, Deaf, Mute, CutOff, HungDisk}) {
    cases.push_back(
        {drain, {.kind = kind, .at = seconds(50), .heal = hours(2), .master = "leader"}});
  }
  for (const std::vector<Fault>& faults : cases) {
    const Scenario scenario{
        .cluster = {.latency = milliseconds(100)}, .faults = faults, .goals = {kThreeRun}};
    EXPECT_THAT(run_keeper(scenario, Mistake::None), Passes());
  }
}

TEST(TestRun, AFrameworkThatHasTornItselfDownCanBeRestarted) {
  const Fault fault{.kind = Fault::Kind::Restart, .at = minutes(2), .framework = "under-test"};
  Keeper keeper(Mistake::TearsDownEarly, seconds(10));
  const Outcome outcome = run({.faults = {fault}}, keeper);
  EXPECT_THAT(outcome, Passes());
  EXPECT_THAT(printed(outcome), HasSubstr("the master refuses the framework"));
}

TEST(TestRun, ARemovedFrameworkDoesNotPass) {
  const Scenario scenario{.framework = {.failover_timeout = seconds(1)},
                          .faults = {{.kind = Fault::Kind::Crash,
                                      .at = seconds(30),
                                      .heal = minutes(1),
                                      .framework = "under-test"}}};
  const Outcome outcome = run_keeper(scenario, Mistake::None);
  EXPECT_THAT(outcome, Not(Passes()));
  EXPECT_THAT(outcome.untested, ElementsAre(HasSubstr("the master removed the framework")));
}

TEST(TestRun, AnInvalidScenarioDoesNotPass) {
  const std::vector<std::pair<Scenario, std::string>> cases{
      {{.cluster = {.resources = "cpus:many"}}, "many"},
      {{.cluster = {.masters = 0}}, "masters"},
      {{.cluster = {.latency = seconds(-1)}}, "latency"},
      {{.framework = {.name = "two words"}}, "two words"},
      {{.faults = {{.kind = Fault::Kind::Lose, .agents = "agent-0009"}}}, "agent-0009"},
      {{.faults = {{.kind = Fault::Kind::KillTasks, .agents = "agent"}}}, "size"},
      {{.goals = {"task.running == 3"}}, "did you mean 'tasks.running'"}};
  for (const auto& [scenario, word] : cases) {
    const Outcome outcome = run_keeper(scenario, Mistake::None);
    EXPECT_THAT(outcome, Not(Passes()));
    EXPECT_THAT(outcome.untested, ElementsAre(HasSubstr(word)));
  }
  EXPECT_THAT(Outcome{}, Not(Passes()));
}

TEST(TestRun, AFaultAfterTheDurationStillStrikes) {
  Scenario scenario = with_partition();
  scenario.faults.at(0).at = hours(2);
  EXPECT_THAT(run_keeper(scenario, Mistake::NeverReplaces), Misses(kThreeRun));
}

TEST(TestRun, AFaultThatNeverHealsIsJudgedAfterTheMasterHasNoticedIt) {
  const Scenario scenario{
      .faults = {{.kind = Fault::Kind::IgnorePings, .at = minutes(5), .agents = "agent-0000"}}};
  EXPECT_THAT(run_keeper(scenario, Mistake::ViolatesAfterLoss), Breaks(Rule::Invariants));
}

TEST(TestRun, TheSettingsOfTheFrameworkTakeEffect) {
  Scenario scenario = with_partition();
  scenario.framework.partition_aware = false;
  EXPECT_THAT(run_keeper(scenario, Mistake::None).story,
              Contains(Field(&StoryEntry::text, HasSubstr("TASK_LOST"))));

  scenario.faults = {{.kind = Fault::Kind::Restart, .at = seconds(30), .agents = "agent"}};
  EXPECT_THAT(run_keeper(scenario, Mistake::NeverReplaces), Misses(kThreeRun));
  scenario.framework.checkpoint = true;
  EXPECT_THAT(run_keeper(scenario, Mistake::NeverReplaces), Passes());
}

TEST(TestRun, TheStoryTellsFaultsAndTheLifeOfATask) {
  const Outcome outcome = run_keeper(with_partition(), Mistake::None);
  std::vector<std::string> lines;
  for (const StoryEntry& entry : outcome.story) {
    if (entry.task == "task-1" || entry.text.starts_with("fault")) lines.push_back(entry.text);
  }
  EXPECT_THAT(lines, ElementsAre("the framework asks to launch task-1", "agent-0000 starts task-1",
                                 "the policy is told that task-1 is TASK_RUNNING",
                                 "fault: cut_off hits agent-0000", HasSubstr("TASK_UNREACHABLE"),
                                 "fault: cut_off of agent-0000 heals", HasSubstr("TASK_RUNNING"),
                                 "the framework asks to kill task-1", "task-1 ends on agent-0000",
                                 HasSubstr("TASK_KILLED")));
}

TEST(TestRun, ALongStoryIsLimitedAndPrintedAroundTheFirstFault) {
  Scenario scenario = with_partition();
  scenario.faults.at(0).at = minutes(10);
  scenario.duration = hours(2);
  Keeper keeper(Mistake::None, seconds(1));
  const Outcome outcome = run(scenario, keeper);
  EXPECT_EQ(outcome.story.size(), 10'000);
  EXPECT_THAT(printed(outcome),
              AllOf(HasSubstr("earlier entries"), HasSubstr("600.000s  fault: cut_off hits"),
                    HasSubstr("later entries")));
}

}  // namespace
}  // namespace meseta::test
