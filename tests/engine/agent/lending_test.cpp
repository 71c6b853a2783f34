#include "tests/builders/resources.hpp"
#include "tests/engine/agent/agent_stage.hpp"

namespace meseta {
namespace {

class AgentLending : public AgentTest {
 protected:
  static Resources lent(std::string_view text) { return revocable(resources(text)); }
  static Ref<TaskInfo> borrower(std::string_view name, std::string_view text) {
    TaskInfo info = *task(name, kId, "mem:64");
    info.resources = make_ref(*info.resources + lent(text));
    return make_ref(std::move(info));
  }
  void lend(std::string_view text) { stage_.report(AgentTotal{lent(text)}); }
  // What the agent has just told the master that it lends.
  std::vector<Resources> told() {
    std::vector<Resources> all;
    for (const AgentTotal& message : stage_.said<AgentTotal>()) {
      EXPECT_EQ(message.total.non_revocable(), agent_info()->resources);
      all.push_back(message.total.revocable());
    }
    return all;
  }
};

TEST_F(AgentLending, TellsTheMasterOfEachChange) {
  boot();
  register_at();
  EXPECT_TRUE(told().empty());
  lend("cpus:2");
  EXPECT_EQ(told(), std::vector{lent("cpus:2")});
  lend("cpus:2");
  EXPECT_TRUE(told().empty());
  stage_.report(AgentTotal{resources("cpus:100")});
  EXPECT_EQ(told(), std::vector{Resources()});
}

TEST_F(AgentLending, AChangeDuringTheRegistrationFollowsIt) {
  boot();
  lend("cpus:1");
  connect();
  EXPECT_EQ(stage_.said<RegisterAgent>().at(0).total.revocable(), lent("cpus:1"));
  lend("cpus:3");
  EXPECT_TRUE(told().empty());
  stage_.say(kSession, AgentRegistered{kId});
  stage_.store();
  EXPECT_EQ(told(), std::vector{lent("cpus:3")});
}

TEST_F(AgentLending, APeerCannotMakeItLend) {
  boot();
  register_at();
  stage_.say(kSession, AgentTotal{lent("cpus:2")});
  EXPECT_TRUE(agent_.total().revocable().empty());
}

TEST_F(AgentLending, WhatIsInUseStaysLentUntilItsTaskEnds) {
  boot();
  register_at();
  lend("cpus:3;disk:10");
  stage_.say(kSession, RunTask{kFramework, borrower("a", "cpus:2")});
  EXPECT_EQ(stage_.count(Want::Verb::Launch), 1U);
  lend("cpus:1");
  EXPECT_EQ(told(), std::vector{lent("cpus:2")});
  stage_.say(kSession, RunTask{kFramework, borrower("b", "cpus:1")});
  EXPECT_EQ(only_update().status.state, TaskState::Dropped);
  run("c");
  EXPECT_EQ(stage_.count(Want::Verb::Launch), 1U);
  finish("a");
  EXPECT_EQ(told(), std::vector{lent("cpus:1")});
}

TEST_F(AgentLending, AfterARestartItLendsWhatItsTasksUse) {
  boot({AgentIdentity{kId}, TaskAccepted{kFramework, borrower("a", "cpus:2")}}, 1);
  connect();
  EXPECT_EQ(stage_.said<RegisterAgent>().at(0).total, agent_info()->resources + lent("cpus:2"));
  stage_.say(kSession, AgentRegistered{kId});
  run("b");
  EXPECT_EQ(stage_.count(Want::Verb::Launch), 1U);
}

}  // namespace
}  // namespace meseta
