// Room that a framework takes without tasks.
#include <string>
#include <vector>

#include "tests/builders/acls.hpp"
#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::allotments_test {
namespace {

// Two agents of 4 cpus, and a framework in the role dev that holds their offers.
struct Allotting {
  explicit Allotting(MasterOptions options = {.allotments = true}) : m(std::move(options)) {
    m.elect();
    first = m.admit_agent(kAgent);
    second = m.admit_agent(kSecondAgent, agent_info("cpus:4;mem:4096", "second"));
    m.admit_framework(kFramework);
    for (const Offer& offer : m.offers(kFramework)) offers.push_back(offer.id);
  }
  // `each` is what one task uses.
  static AllotmentPart part(std::vector<AgentId> agents, std::string_view each,
                            std::uint32_t tasks = 1, TaskInfo task = {}) {
    task.resources = make_ref(resources(each));
    Resources all;
    for (std::uint32_t i = 0; i < tasks; ++i) all += *task.resources;
    return {std::move(agents), tasks, 0, 0, make_ref(std::move(task)), make_ref(std::move(all))};
  }
  // Returns the refusals.
  std::string allot(std::vector<AllotmentPart> parts) {
    m.say(kFramework, Allot{offers, std::move(parts), Duration{}});
    const std::vector<Allotted> answers = m.said<Allotted>(kFramework);
    std::string all;
    for (const Allotted::Refusal& one : answers.at(0).refusals) {
      all += std::to_string(one.part) + "." + std::to_string(one.agent) +
             (one.state == TaskState::Dropped ? " dropped " : " error ");
    }
    return all;
  }
  std::string offered(SessionId session = kFramework) {
    m.advance(seconds(1));
    std::string all;
    for (const Offers& message : m.said<Offers>(session)) {
      for (const Offer& offer : message.offers) all += to_string(offer.resources) + " ";
    }
    return all;
  }

  MasterHarness m;
  AgentId first;
  AgentId second;
  std::vector<OfferId> offers;
};

TEST(MasterAllotments, RoomIsUsedUntilItsEndAndTheRestIsOfferedAgain) {
  Allotting a;
  EXPECT_EQ(a.allot({a.part({a.first, a.second}, "cpus:1;mem:32", 3)}), "");
  EXPECT_TRUE(a.m.said<RunTask>(kAgent).empty());
  EXPECT_EQ(a.offered(), "cpus:1;mem:4000 cpus:1;mem:4000 ");
  a.m.say(kFramework, EndAllotment{{{.agents = {a.second}, .tasks = 2, .first = 4}}});
  EXPECT_EQ(a.offered(), "cpus:2;mem:64 ");
}

TEST(MasterAllotments, NoMoreIsReleasedThanTheFrameworkHas) {
  Allotting a;
  a.allot({a.part({a.first, a.second}, "cpus:4;mem:4096")});
  a.m.admit_framework(kOther);
  a.m.say(kOther, EndAllotment{{a.part({a.first}, "cpus:1")}});
  a.m.say(kFramework, EndAllotment{{{.agents = {a.first}, .job = 1}, {.agents = {a.second}}}});
  EXPECT_EQ(a.offered(kOther), "");
  EXPECT_EQ(a.m.stats().ignored, 3);
}

TEST(MasterAllotments, APartIsRefusedOnlyWhereItDoesNotFit) {
  Allotting a;
  EXPECT_EQ(a.allot({a.part({a.second}, "cpus:3"), a.part({a.first, a.second}, "cpus:2"),
                     a.part({a.first}, "")}),
            "1.1 error 2.0 error ");
  EXPECT_EQ(a.offered(), "cpus:2;mem:4096 cpus:1;mem:4096 ");
}

TEST(MasterAllotments, APartMustBeTheSumOfItsTasks) {
  Allotting a;
  std::vector<AllotmentPart> parts(3, a.part({a.first}, "cpus:1", 2));
  parts[0].tasks = 1;
  parts[1].tasks = 3;
  parts[2].task = nullptr;
  EXPECT_EQ(a.allot(parts), "0.0 error 1.0 error 2.0 error ");
}

TEST(MasterAllotments, APartOnARescindedOfferIsDropped) {
  Allotting a;
  a.m.close(kAgent);
  EXPECT_EQ(a.allot({a.part({a.first, a.second}, "cpus:1")}), "0.0 dropped ");
}

TEST(MasterAllotments, TheyNeedTheOptionAndThePermissionToRunTasks) {
  const MasterOptions forbidding{.acls = acls({{Action::RunTasks, none(), any()}}),
                                 .allotments = true};
  for (const MasterOptions& options : {MasterOptions{}, forbidding}) {
    Allotting a(options);
    EXPECT_EQ(a.allot({a.part({a.first}, "cpus:1")}), "0.0 error ");
    EXPECT_EQ(a.offered(), "cpus:4;mem:4096 cpus:4;mem:4096 ");
  }
}

TEST(MasterAllotments, EachTaskTakesACopyOfTheDemand) {
  Allotting a;
  a.m.say(kFramework, RequestOffers{demand_for({copies(3, "cpus:1")}, "dev")});
  a.m.say(kFramework, Decline{std::exchange(a.offers, {}), Duration{}});
  a.m.advance(seconds(1));
  const Offer offer = a.m.said<Offers>(kFramework).at(0).offers.at(0);
  a.offers = {offer.id};
  EXPECT_EQ(a.allot({a.part({offer.agent}, "cpus:1", 2)}), "");
  EXPECT_EQ(a.offered(), "cpus:1 ");
}

TEST(MasterAllotments, TheyEndWhenTheAgentRegistersAgain) {
  Allotting a;
  a.allot({a.part({a.first, a.second}, "cpus:4;mem:4096")});
  a.m.say(kAgain, RegisterAgent{a.first, agent_info()});
  EXPECT_EQ(a.m.said<AgentFailure>(kFramework).at(0).agent, a.first);
  EXPECT_EQ(a.offered(), "cpus:4;mem:4096 ");
}

TEST(MasterAllotments, TheyEndWithTheAgent) {
  Allotting a;
  a.allot({a.part({a.first}, "cpus:4;mem:4096")});
  a.m.report(PeerSilent{NodeId{kAgent.value}, a.m.now()});
  a.m.store();
  EXPECT_EQ(a.m.said<AgentFailure>(kFramework).at(0).agent, a.first);
  a.m.say(kFramework, EndAllotment{{a.part({a.first}, "cpus:4;mem:4096")}});
  EXPECT_EQ(a.m.stats().ignored, 1);
}

TEST(MasterAllotments, TheyEndWithTheFramework) {
  Allotting a;
  a.allot({a.part({a.first, a.second}, "cpus:4;mem:4096")});
  a.m.admit_framework(kOther);
  a.m.say(kFramework, Teardown{});
  a.m.store();
  EXPECT_EQ(a.offered(kOther), "cpus:4;mem:4096 cpus:4;mem:4096 ");
}

// A job with four tasks fills each agent. The other framework can have a higher priority.
struct Threatened : Allotting {
  static MasterOptions preempting() {
    MasterOptions options{.allotments = true};
    options.preemption.enabled = true;
    options.allocator.quotas = {{.role = Text("dev"), .priority_max = 10}};
    return options;
  }
  explicit Threatened(TaskInfo task = {}) : Allotting(preempting()) {
    task.kill_grace = seconds(5);
    allot({part({first, second}, "cpus:1;mem:1024", 4, std::move(task))});
    m.say(kFramework, Suppress{});
    m.admit_framework(kOther);
  }
  std::vector<AllotmentPreempted::Victim> victims_for(std::string_view needed, Priority priority) {
    m.say(kOther, RequestOffers{demand_for({copies(1, needed, {.priority = priority})}, "dev")});
    m.advance(milliseconds(200));
    const std::vector<AllotmentPreempted> told = m.said<AllotmentPreempted>(kFramework);
    return told.empty() ? std::vector<AllotmentPreempted::Victim>{} : told.at(0).victims;
  }
  void end(const std::vector<AllotmentPreempted::Victim>& victims) {
    for (const AllotmentPreempted::Victim& victim : victims) {
      const AgentId agent = victim.task < 4 ? first : second;
      m.say(kFramework, EndAllotment{{{.agents = {agent}, .first = victim.task}}, TaskState::Lost});
    }
  }
};

TEST(MasterAllotments, PreemptionEndsOnlyTheTasksWhoseRoomIsNeeded) {
  Threatened a;
  const auto victims = a.victims_for("cpus:2", 5);
  ASSERT_EQ(victims.size(), 2);
  EXPECT_NE(victims[0].task, victims[1].task);
  EXPECT_EQ(victims[0].cause->grace, seconds(5));
  EXPECT_EQ(a.m.stats().tasks_preempted, 2);
  EXPECT_EQ(a.offered(kOther), "");
  a.end(victims);
  EXPECT_EQ(a.offered(kOther), "cpus:2 ");
}

TEST(MasterAllotments, NoTaskEndsForAnEqualPriority) {
  EXPECT_TRUE(Threatened({.priority = 5}).victims_for("cpus:2", 5).empty());
}

TEST(MasterAllotments, PreemptionKeepsTheLimitOfTasksThatAreAway) {
  const TaskInfo limited{.away = make_ref(AwayLimit{Text("all"), 2})};
  Threatened a(limited);
  const auto victims = a.victims_for("cpus:2", 5);
  EXPECT_EQ(victims.size(), 2);
  a.end(victims);
  EXPECT_TRUE(a.victims_for("cpus:3", 6).empty());
}

TEST(MasterAllotments, PreemptionWaitsForTheRoomOfKilledTasks) {
  Threatened a;
  const std::vector<AllotmentPart> last{{.agents = {a.second}, .tasks = 2, .first = 6}};
  a.m.say(kFramework, EndAllotment{last, TaskState::Killed, true});
  EXPECT_TRUE(a.victims_for("cpus:2", 5).empty());
  EXPECT_EQ(a.offered(kOther), "");
  a.m.say(kFramework, EndAllotment{last, TaskState::Killed});
  EXPECT_EQ(a.offered(kOther), "cpus:2 ");
}

}  // namespace
}  // namespace meseta::allotments_test
