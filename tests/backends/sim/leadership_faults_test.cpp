// Scheduling goes on while a fault makes the leader useless.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/sim/world.hpp"

namespace meseta::leadership_faults_test {
namespace {

FaultSpec for_good(Trouble kind, std::string master, Duration at = minutes(1)) {
  return {.kind = kind, .at = at, .master = std::move(master)};
}

class LeadershipFaultsTest : public testing::Test {
 protected:
  // Three masters that give up an agent after two seconds, a service, and a short task each minute.
  void run(std::vector<FaultSpec> faults) {
    world_.reset();
    scenario_.policy = {
        .masters = 3, .agent_ping_timeout = seconds(1), .max_agent_ping_timeouts = 2};
    scenario_.cluster = {{.name = "a", .count = 3, .resources = "cpus:8;mem:4096"}};
    FrameworkSpec web{.name = "web", .failover_timeout = hours(1), .checkpoint = true};
    FrameworkSpec etl{.name = "etl", .failover_timeout = hours(1), .checkpoint = true};
    web.service = ServiceLoad{.instances = 4, .task = {.resources = "cpus:1;mem:64"}};
    etl.batch = BatchLoad{.tasks = 10,
                          .task = {.resources = "cpus:1;mem:64"},
                          .arrivals = {.kind = Arrivals::Kind::Every, .interval = seconds(59)},
                          .duration = Distribution::fixed(seconds(7))};
    scenario_.frameworks = {web, etl};
    scenario_.faults = std::move(faults);
    scenario_.duration = minutes(20);
    census_ = std::make_unique<Census>(2);
    world_ = std::make_unique<World>(scenario_, *census_, WorldOptions{.thorough = true});
    world_->run();
    for (const std::string& violation : world_->violations()) ADD_FAILURE() << violation;
  }

  void expect_no_harm(std::uint32_t elections) const {
    EXPECT_EQ(census_->total().finished, 10);
    EXPECT_EQ(world_->master_stats().tasks_launched, 14);
    EXPECT_EQ(world_->master_stats().agents_unreachable, 0);
    ASSERT_NE(world_->leader(), nullptr);
    EXPECT_EQ(world_->leader()->epoch().value, elections);
  }

  Scenario scenario_;
  std::unique_ptr<Census> census_;
  std::unique_ptr<World> world_;
};

TEST_F(LeadershipFaultsTest, UselessLeadersHandOverUntilTheLastMasterLeads) {
  for (const Trouble kind : {Trouble::CutFromAgents, Trouble::DeafToAgents, Trouble::MuteToAgents,
                             Trouble::RefuseWrites, Trouble::CertificateEnds}) {
    SCOPED_TRACE(fault_kind(kind).name);
    run({for_good(kind, "leader"), for_good(kind, "leader", minutes(5))});
    expect_no_harm(3);
  }
}

TEST_F(LeadershipFaultsTest, TheLeaderStaysIfAllCertificatesHaveEnded) {
  run({for_good(Trouble::CertificateEnds, "all")});
  expect_no_harm(1);
}

TEST_F(LeadershipFaultsTest, AgentsThatNoMasterReachesAreMarked) {
  run({for_good(Trouble::CutFromAgents, "all")});
  EXPECT_EQ(world_->master_stats().agents_unreachable, 3);
  EXPECT_EQ(world_->leader()->epoch(), Epoch{1});
}

TEST_F(LeadershipFaultsTest, AStandbyTakesOverAgentsThatAreMarkedAlready) {
  FaultSpec all = for_good(Trouble::CutFromAgents, "all");
  all.heal = minutes(3);
  run({all, for_good(Trouble::CutFromAgents, "leader")});
  EXPECT_EQ(world_->leader()->agents_reached(), 3);
}

TEST_F(LeadershipFaultsTest, TasksRunOnWhileTheStoreIsDown) {
  FaultSpec down = for_good(Trouble::StoreDown, "all");
  run({down});
  EXPECT_EQ(world_->leader(), nullptr);
  EXPECT_EQ(world_->usage().running(), 4);
  down.heal = minutes(15);
  run({down});
  expect_no_harm(2);
}

TEST_F(LeadershipFaultsTest, CompactionKeepsThatAnAgentIsUnreachable) {
  run({{.kind = Trouble::Lose, .at = seconds(30), .agents = "a-0000"},
       for_good(Trouble::CompactRegistry, "all"),
       for_good(Trouble::Crash, "leader", minutes(2))});
  EXPECT_EQ(world_->master_stats().agents_unreachable, 1);
}

}  // namespace
}  // namespace meseta::leadership_faults_test
