#include <gmock/gmock.h>

#include <map>
#include <string>

#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::preemption_rounds_test {
namespace {

using Obstacle = PreemptionWaitReason;

constexpr SessionId kBatch = kFramework;
constexpr SessionId kUrgent = kOther;
constexpr SessionId kThird{23};
constexpr Duration kGrace = seconds(5);

std::vector<Quantities::Amount> cpus(std::int64_t whole) {
  return {{KnownName::Cpus, Quantity::whole(whole)}};
}

// One agent of 4 cpus. The frameworks batch and urgent have roles of these names, and no demand
// yet.
struct PreemptionRounds : testing::Test {
  void begin(std::vector<QuotaConfig> quotas = {{.role = Text("urgent"), .priority_max = 10}}) {
    options.allocator.quotas = std::move(quotas);
    m.emplace(options);
    m->elect();
    m->say(kAgent, greeting());
    keep_records();
    agent = m->said<AgentRegistered>(kAgent).at(0).agent;
    join(kBatch, "batch");
    join(kUrgent, "urgent");
  }
  void keep_records() {
    for (const Want& want : m->wants(Want::Verb::Persist)) records.push_back(*want.record);
    m->store();
  }
  void join(SessionId session, const std::string& role) {
    Subscribe call = subscribe(framework_info(role), ids[session.value]);
    call.suppressed_roles = {Text(role)};
    m->say(session, std::move(call));
    if (m->said<Subscribed>(session).empty()) keep_records();
    ids[session.value] = m->said<Subscribed>(session).at(0).framework;
    roles[session.value] = role;
  }
  void ask(SessionId session, std::vector<CountedShape> shapes) {
    m->say(session, RequestOffers{demand_for(std::move(shapes), roles[session.value])});
    m->say(session, Revive{});
  }
  void urge(std::uint32_t count, std::string_view needed, Priority priority = 10) {
    ask(kUrgent, {copies(count, needed, {.priority = priority})});
  }
  // What the master does within the time, such as `kill a; urgent gets cpus:1; `.
  std::string after(Duration span = milliseconds(200)) {
    m->advance(span);
    std::string all;
    for (const KillTask& kill : m->said<KillTask>()) {
      all += "kill " + kill.task.str() + "; ";
      kills[kill.task.str()] = kill;
    }
    for (const Offers& message : m->said<Offers>()) {
      for (const Offer& one : message.offers) {
        all += one.role.str() + " gets " + to_string(one.resources) + "; ";
        offer = one;
      }
    }
    return all;
  }
  void launch(SessionId session, const std::string& name, TaskInfo info = {}) {
    info.name = Text(name);
    info.agent = offer.agent;
    info.resources = make_ref(offer.resources);
    info.kill_grace = kGrace;
    m->say(session, launch_on({offer.id}, {make_ref(std::move(info))}));
    tasks[name] = m->said<RunTask>().at(0);
    update(name, TaskState::Running);
  }
  // A task for each letter, the last one the youngest.
  void run(SessionId session, std::string_view names, std::string_view each,
           const TaskInfo& info = {}) {
    for (const char name : names) {
      ask(session, {copies(1, each)});
      after();
      launch(session, {name}, info);
    }
  }
  void update(const std::string& name, TaskState state) {
    const RunTask& sent = tasks.at(name);
    m->say(sent.task->agent == agent ? kAgent : kSecondAgent, Update{{.framework = sent.framework,
                                                                      .agent = sent.task->agent,
                                                                      .task = Text(name),
                                                                      .state = state,
                                                                      .latest_state = state}});
    if (is_terminal(state)) tasks.erase(name);
  }
  void end(const std::string& name) { update(name, TaskState::Gone); }
  void set_quota(QuotaConfig config) {
    m->say(kOperator, UpdateQuotas{1, {std::move(config)}});
    keep_records();
  }
  ShapeOutlook outlook(SessionId session = kUrgent) {
    return m->master().outlook(ids[session.value], Text(roles[session.value]), m->now()).at(0);
  }
  // The agent comes back with its tasks and victims.
  void fail_over(bool room_unused) {
    m->elect(records, Epoch{8});
    RegisterAgent message{.agent = agent, .info = agent_info()};
    for (const auto& [name, sent] : tasks)
      message.tasks.push_back({sent.framework, sent.task, TaskState::Running});
    for (const auto& [name, kill] : kills) {
      message.preempted.push_back(
          {kill.framework, kill.task, kill.preemption, !tasks.contains(name), room_unused});
    }
    m->say(kAgent, std::move(message));
  }

  MasterOptions options{.preemption = {.enabled = true}};
  std::optional<MasterHarness> m;
  AgentId agent;
  Offer offer;  // The latest.
  std::vector<Record> records;
  std::map<std::uint32_t, FrameworkId> ids;
  std::map<std::uint32_t, std::string> roles;
  std::map<std::string, RunTask> tasks;
  std::map<std::string, KillTask> kills;
};

TEST_F(PreemptionRounds, RoomIsCollectedForTheDemandAlone) {
  begin();
  run(kBatch, "abcd", "cpus:1");
  ask(kBatch, {copies(5, "cpus:1")});
  urge(1, "cpus:2");
  EXPECT_EQ(after(), "kill c; kill d; ");
  EXPECT_EQ(kills["c"].grace, kGrace);
  EXPECT_EQ(outlook().leaving, 2);
  end("c");
  EXPECT_EQ(after(seconds(3)), "");
  end("d");
  EXPECT_EQ(after(), "urgent gets cpus:2; ");
  EXPECT_EQ(m->stats().tasks_preempted, 2);
}

TEST_F(PreemptionRounds, ADeactivatedFrameworkLosesItsRoomAndPreemptsNoMore) {
  begin();
  run(kBatch, "abcd", "cpus:1");
  ask(kBatch, {copies(5, "cpus:1")});
  urge(1, "cpus:2");
  EXPECT_EQ(after(), "kill c; kill d; ");
  end("c");
  m->say(kUrgent, DeactivateFramework{});
  urge(1, "cpus:4");
  EXPECT_EQ(after(seconds(3)), "batch gets cpus:1; ");
}

TEST_F(PreemptionRounds, NothingEndsAndNothingIsLentUnlessItIsOn) {
  options.preemption.enabled = false;
  begin();
  run(kBatch, "a", "cpus:4");
  urge(1, "cpus:2");
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::Off);
  m->say(kOperator, UpdateQuotas{1, {{Text("urgent"), cpus(1), {}, true}}});
  EXPECT_THAT(m->said<OperatorReply>().at(0).error.str(), testing::HasSubstr("--preemption"));
}

TEST_F(PreemptionRounds, APriorityCountsUpToTheHighestOfItsRole) {
  begin({});
  run(kBatch, "a", "cpus:4", {.priority = 20});
  urge(1, "cpus:2");
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().requested, 10);
  EXPECT_EQ(outlook().priority, 0);
  set_quota({.role = Text("batch"), .priority_max = 5});
  set_quota({.role = Text("urgent"), .priority_max = 5});
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::NoLowerPriority);
  set_quota({.role = Text("batch")});
  EXPECT_EQ(after(), "kill a; ");
}

TEST_F(PreemptionRounds, DemandsOfOneRoleAreServedByPriorityWithoutPreemptionToo) {
  options.preemption.enabled = false;
  begin();
  join(kThird, "urgent");
  run(kThird, "a", "cpus:1");
  ask(kUrgent, {copies(1, "cpus:2", {.priority = 2})});
  ask(kThird, {copies(1, "cpus:2.5", {.priority = 1}), copies(1, "cpus:3", {.priority = 3})});
  EXPECT_EQ(after(), "urgent gets cpus:3; ");
  launch(kThird, "b");
  EXPECT_EQ(tasks["b"].task->priority, 3);
}

TEST_F(PreemptionRounds, FreedRoomIsNotOfferedToWhatWouldBePreempted) {
  begin({{.role = Text("urgent"), .priority = 10}});
  run(kUrgent, "abcd", "cpus:1;mem:1024");
  join(kThird, "greedy");
  ask(kThird, {});
  ask(kBatch, {copies(1, "cpus:1")});
  urge(1, "cpus:1;mem:1024");
  after();
  update("a", TaskState::Finished);
  EXPECT_EQ(after(), "urgent gets cpus:1;mem:1024; ");
}

TEST_F(PreemptionRounds, ATaskThatItsFrameworkKillsIsAwaitedForAShortTime) {
  begin();
  run(kBatch, "ab", "cpus:2");
  m->say(kBatch, Kill{.task = Text("a"), .grace = hours(1)});
  urge(1, "cpus:2");
  EXPECT_EQ(after(seconds(29)), "");
  EXPECT_EQ(after(seconds(2)), "kill b; ");
}

TEST_F(PreemptionRounds, ATaskInHeldRoomCannotBeTheNextVictimOfItsDemand) {
  begin();
  run(kBatch, "a", "cpus:4");
  urge(2, "cpus:4");
  after();
  end("a");
  after();
  launch(kUrgent, "b", {.priority = 1});
  EXPECT_EQ(after(minutes(1)), "");
}

TEST_F(PreemptionRounds, WhatAVictimLeavesOverServesTheNextCopy) {
  begin();
  run(kBatch, "ab", "cpus:2");
  urge(1, "cpus:1");
  EXPECT_EQ(after(), "kill b; ");
  urge(2, "cpus:1");
  EXPECT_EQ(after(), "");
  end("b");
  EXPECT_EQ(after(), "urgent gets cpus:1; urgent gets cpus:1; ");
}

TEST_F(PreemptionRounds, AnOfferIsRescindedBeforeATaskEnds) {
  begin();
  run(kBatch, "a", "cpus:4");
  m->admit_agent(kSecondAgent);
  ask(kBatch, {});
  after();
  urge(1, "cpus:4;mem:4096");
  EXPECT_EQ(after(), "urgent gets cpus:4;mem:4096; ");
  EXPECT_EQ(m->stats().offers_rescinded, 1);
}

TEST_F(PreemptionRounds, AHoldEndsWithItsDemandOrItsFramework) {
  begin();
  run(kBatch, "ab", "cpus:1.5");
  urge(1, "cpus:2");
  after();
  ask(kBatch, {copies(1, "cpus:1")});
  EXPECT_EQ(after(), "");
  urge(0, "cpus:2");
  EXPECT_EQ(after(), "batch gets cpus:1; ");
  urge(1, "cpus:2");
  EXPECT_EQ(after(), "");
  m->say(kUrgent, Teardown{});
  m->store();
  EXPECT_EQ(after(seconds(2)), "batch gets cpus:1; ");
}

TEST_F(PreemptionRounds, AVictimThatDoesNotEndIsGivenUp) {
  options.preemption.grace_max = seconds(2);
  begin();
  run(kBatch, "ab", "cpus:2");
  urge(1, "cpus:2");
  EXPECT_EQ(after(seconds(31)), "kill b; ");
  EXPECT_EQ(kills["b"].grace, seconds(2));
  EXPECT_EQ(after(seconds(2)), "kill a; ");
}

TEST_F(PreemptionRounds, AHoldOnADisconnectedAgentMovesToAnother) {
  begin();
  run(kBatch, "a", "cpus:4");
  m->admit_agent(kSecondAgent);
  run(kBatch, "b", "cpus:4");
  urge(1, "cpus:2;mem:1");
  EXPECT_EQ(after(), "kill b; ");
  m->close(kSecondAgent);
  EXPECT_EQ(after(), "kill a; ");
}

TEST_F(PreemptionRounds, RoomThatIsDeclinedDelaysTheNextPreemption) {
  begin();
  run(kBatch, "a", "cpus:4");
  urge(1, "cpus:4");
  after();
  end("a");
  after();
  m->say(kUrgent, Decline{{offer.id}, hours(1)});
  run(kBatch, "b", "cpus:4");
  urge(1, "cpus:4");
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::RoomUnused);
  EXPECT_EQ(after(seconds(1)), "kill b; ");
}

TEST_F(PreemptionRounds, HoldsAreLimitedAndAWaitingDemandSetsNoAlarm) {
  options.preemption.holds_max = 1;
  begin();
  run(kBatch, "ab", "cpus:2");
  urge(1, "cpus:5");
  EXPECT_EQ(after(seconds(5)), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::TooLittle);
  EXPECT_FALSE(m->armed(master::AlarmKind::Preemption));
  urge(2, "cpus:2");
  EXPECT_EQ(after(), "kill b; ");
  EXPECT_EQ(outlook().wait_reason, Obstacle::TooManyHolds);
}

TEST_F(PreemptionRounds, HopelessShapesDoNotKeepALowerPriorityOut) {
  begin();
  run(kBatch, "a", "cpus:4");
  after();
  std::vector<CountedShape> shapes{copies(1, "cpus:1", {.priority = 1})};
  for (int i = 0; i < 1000; ++i)
    shapes.push_back(copies(1, "cpus:5", {.name = Text(std::to_string(i)), .priority = 2}));
  ask(kUrgent, std::move(shapes));
  EXPECT_EQ(after(milliseconds(1)), "kill a; ");
}

TEST_F(PreemptionRounds, NothingEndsForAShapeThatWouldNotBeOfferedOrHasRoom) {
  options.allocator.max_offer = {{KnownName::Cpus, Quantity::whole(2)}};
  begin();
  run(kBatch, "a", "cpus:2");
  urge(1, "cpus:3");
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::NeverOffered);
  urge(1, "cpus:2");
  after();
  m->say(kUrgent, Decline{{offer.id}, hours(1)});
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::HasRoom);
}

TEST_F(PreemptionRounds, AtItsLimitARoleEndsOnlyItsOwnTasksAndWaitsForThem) {
  begin({{.role = Text("urgent"), .limits = cpus(1), .priority_max = 10}});
  run(kUrgent, "a", "cpus:1", {.priority = 5});
  run(kBatch, "b", "cpus:1");
  urge(2, "cpus:1");
  EXPECT_EQ(after(), "kill a; ");
  EXPECT_EQ(outlook().wait_reason, Obstacle::Limit);
  end("a");
  EXPECT_EQ(after(), "urgent gets cpus:1; ");
}

TEST_F(PreemptionRounds, NoRoleFallsBelowItsGuarantee) {
  begin({{.role = Text("urgent"), .priority = 10}, {Text("batch"), cpus(3), {}}});
  run(kBatch, "abcd", "cpus:1");
  ask(kUrgent, {copies(2, "cpus:1")});
  EXPECT_EQ(after(), "kill d; ");
  EXPECT_EQ(outlook().wait_reason, Obstacle::Guarantee);
  EXPECT_EQ(outlook().name, Text("batch"));
}

TEST_F(PreemptionRounds, WhatIsKeptForAnotherRoleIsNoRoom) {
  begin({{.role = Text("urgent"), .priority = 10}, {Text("idle"), cpus(2), {}}});
  run(kBatch, "ab", "cpus:1");
  urge(3, "cpus:1");
  EXPECT_THAT(after(), testing::StartsWith("kill b; kill a; "));
  end("a");
  end("b");
  after(seconds(5));
  EXPECT_EQ(outlook().waiting, 1);
  EXPECT_EQ(m->master().allocator()->free(agent).cpus(), Quantity::whole(2));
}

TEST_F(PreemptionRounds, ALoanReturnsFromAHigherPriorityUpToTheGuaranteeAndStays) {
  begin({{Text("urgent"), cpus(1), {}, true}, {.role = Text("batch"), .priority = 100}});
  run(kBatch, "abcd", "cpus:1");
  ask(kBatch, {copies(5, "cpus:1")});
  ask(kUrgent, {copies(3, "cpus:1")});
  EXPECT_EQ(after(), "kill d; ");
  EXPECT_TRUE(kills["d"].preemption->loan);
  end("d");
  EXPECT_EQ(after(), "urgent gets cpus:1; ");
  launch(kUrgent, "e");
  EXPECT_EQ(after(hours(1)), "");
}

TEST_F(PreemptionRounds, AGuaranteeOfCpusCallsNoMemoryBack) {
  begin({{Text("urgent"), cpus(1), {}, true}});
  run(kBatch, "a", "cpus:1;mem:4096");
  ask(kUrgent, {copies(1, "cpus:1;mem:1")});
  EXPECT_EQ(after(), "");
}

TEST_F(PreemptionRounds, NothingIsLentWhileTheOwnerTakesOrdinaryOffers) {
  begin({{Text("urgent"), cpus(3), {}, true}});
  ask(kBatch, {copies(4, "cpus:1")});
  EXPECT_EQ(after(), "batch gets cpus:4; ");
  m->say(kUrgent, Revive{});
  m->close(kUrgent);
  EXPECT_EQ(after(seconds(5)), "batch gets cpus:1; ");
  join(kUrgent, "urgent");
  EXPECT_EQ(after(seconds(5)), "batch gets cpus:3; ");
}

TEST_F(PreemptionRounds, ARoleLendsOnlyWithinAParentThatDoesNot) {
  begin({{Text("org"), cpus(2), {}}, {Text("org/a"), cpus(2), {}, true}});
  join(kThird, "org/b");
  run(kBatch, "a", "cpus:1");
  ask(kBatch, {copies(1, "cpus:2")});
  EXPECT_EQ(after(), "");
  run(kThird, "b", "cpus:2");
  run(kBatch, "c", "cpus:1");
  join(kAgain, "org/a");
  ask(kAgain, {copies(1, "cpus:1")});
  EXPECT_EQ(after(), "kill b; ");
}

TEST_F(PreemptionRounds, ATaskIsAwayUntilAnotherRunsEvenAfterAFailover) {
  begin();
  const TaskInfo limited{.away = make_ref(AwayLimit{Text("web"), 1})};
  run(kBatch, "abcd", "cpus:1", limited);
  urge(2, "cpus:1");
  EXPECT_EQ(after(), "kill d; ");
  end("d");
  after();
  launch(kUrgent, "e");
  EXPECT_EQ(after(hours(1)), "");
  fail_over(false);
  join(kBatch, "batch");
  join(kUrgent, "urgent");
  urge(1, "cpus:1");
  EXPECT_EQ(after(), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::AwayLimit);
  m->admit_agent(kSecondAgent, agent_info("cpus:0.5"));
  run(kBatch, "f", "cpus:0.5", limited);
  EXPECT_EQ(after(), "kill a; ");
}

struct ShrunkGroup : PreemptionRounds {
  // The victim was replaced, but a new master cannot know that.
  ShrunkGroup() {
    begin();
    const TaskInfo limited{.away = make_ref(AwayLimit{Text("web"), 1})};
    run(kBatch, "abcd", "cpus:1", limited);
    urge(1, "cpus:1");
    after();
    urge(0, "cpus:1");
    end("d");
    run(kBatch, "e", "cpus:1", limited);
    update("e", TaskState::Finished);
    fail_over(false);
    join(kUrgent, "urgent");
  }
};

TEST_F(ShrunkGroup, IsSparedForADay) {
  urge(1, "cpus:2");
  EXPECT_EQ(after(hours(23)), "");
  EXPECT_THAT(after(hours(1) + seconds(1)), testing::StartsWith("kill"));
}

TEST_F(ShrunkGroup, IsSparedUntilAnotherTaskFinishes) {
  update("a", TaskState::Finished);
  urge(1, "cpus:3");
  EXPECT_THAT(after(), testing::StartsWith("kill"));
}

TEST_F(PreemptionRounds, ANewMasterKeepsTheRoomForItsDemand) {
  begin();
  run(kBatch, "abcd", "cpus:1");
  set_quota({Text("idle"), cpus(1), {}});
  urge(1, "cpus:2");
  after();
  end("d");
  fail_over(true);
  join(kBatch, "batch");
  ask(kBatch, {copies(1, "cpus:1")});
  EXPECT_EQ(after(seconds(10)), "");
  join(kUrgent, "urgent");
  urge(1, "cpus:2");
  EXPECT_EQ(after(), "");
  end("c");
  EXPECT_EQ(after(), "urgent gets cpus:2; ");
}

TEST_F(PreemptionRounds, ANewMasterGivesNoFrameworkTheRoomOfAnother) {
  begin({{.role = Text("urgent"), .priority = 10}});
  join(kThird, "urgent");
  run(kBatch, "abcd", "cpus:1");
  urge(1, "cpus:1");
  ask(kThird, {copies(1, "cpus:1")});
  after();
  end("c");
  end("d");
  fail_over(true);
  join(kUrgent, "urgent");
  ask(kUrgent, {copies(1, "cpus:1"), copies(1, "cpus:0.5", {.priority = 0})});
  EXPECT_EQ(after(), "urgent gets cpus:1; ");
  join(kThird, "urgent");
  ask(kThird, {copies(1, "cpus:1")});
  EXPECT_EQ(after(), "urgent gets cpus:1; ");
}

TEST_F(PreemptionRounds, ADemandWithoutAClaimWaitsForTheUsualRun) {
  options.allocator.batch = std::nullopt;
  options.allocator.interval = hours(1);
  begin();
  run(kBatch, "a", "cpus:4");
  urge(1, "cpus:4", 0);
  after();
  update("a", TaskState::Finished);
  EXPECT_EQ(after(), "");
}

TEST_F(PreemptionRounds, ANewMasterDoesNotKeepTheRoomForEver) {
  begin();
  run(kBatch, "a", "cpus:4");
  urge(1, "cpus:2");
  after();
  end("a");
  fail_over(true);
  join(kBatch, "batch");
  ask(kBatch, {copies(1, "cpus:4")});
  EXPECT_EQ(after(seconds(119)), "");
  EXPECT_EQ(after(seconds(2)), "batch gets cpus:4; ");
}

TEST_F(PreemptionRounds, ANewMasterWaitsForItsAgentsForABoundedTime) {
  begin();
  run(kBatch, "a", "cpus:4");
  m->say(kSecondAgent, greeting());
  keep_records();
  fail_over(false);
  join(kUrgent, "urgent");
  urge(1, "cpus:2");
  EXPECT_EQ(after(seconds(119)), "");
  EXPECT_EQ(outlook().wait_reason, Obstacle::Recovering);
  EXPECT_EQ(after(seconds(2)), "kill a; ");
}

TEST_F(PreemptionRounds, AVictimThatItsAgentCallsKilledIsGone) {
  begin();
  run(kBatch, "a", "cpus:4");
  urge(1, "cpus:2");
  after();
  update("a", TaskState::Killed);
  const StatusUpdate status = m->heard(kBatch).at(0);
  EXPECT_EQ(status.state, TaskState::Gone);
  EXPECT_EQ(status.reason, StatusReason::ContainerPreempted);
  EXPECT_THAT(status.message.str(), testing::HasSubstr("'urgent'"));
}

}  // namespace
}  // namespace meseta::preemption_rounds_test
