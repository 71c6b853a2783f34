// Network partitions of machines in complete runs.
#include <gtest/gtest.h>

#include "backends/sim/check/views.hpp"

namespace meseta {
namespace {

constexpr auto kCutOff = FaultSpec::Kind::CutOff;

FrameworkSpec service_of(const std::string& name, std::uint32_t instances, bool partition_aware) {
  FrameworkSpec framework{
      .name = name, .failover_timeout = hours(1), .partition_aware = partition_aware};
  framework.service = ServiceLoad{.instances = instances, .task = {.resources = "cpus:1;mem:64"}};
  return framework;
}

// Ten agents in two racks, full of tasks.
class PartitionsTest : public testing::Test {
 protected:
  PartitionsTest() : census_(2) {
    scenario_.name = "partitions";
    scenario_.duration = hours(1);
    scenario_.cluster = {{.name = "near", .count = 9, .resources = "cpus:8;mem:4096"},
                         {.name = "far", .count = 1, .resources = "cpus:8;mem:4096"}};
    scenario_.frameworks = {service_of("aware", 40, true), service_of("older", 40, false)};
  }
  World& run(Duration cut_off_for) {
    scenario_.faults = {{.kind = kCutOff, .at = minutes(10), .heal = cut_off_for, .agents = "far"}};
    world_.emplace(scenario_, census_, World::Options{.checker = &views_});
    world_->run();
    EXPECT_EQ(views_.disagreement(*world_), "");
    for (const std::string& violation : world_->violations()) ADD_FAILURE() << violation;
    return *world_;
  }

  Scenario scenario_;
  Census census_;
  Views views_;
  std::optional<World> world_;
};

TEST_F(PartitionsTest, NobodyNoticesAShortOne) {
  EXPECT_EQ(run(seconds(60)).master_stats().agents_unreachable, 0);
  EXPECT_EQ(census_.total().lost, 0);
  EXPECT_EQ(census_.total().running, 80);
}

// The frameworks replace the lost tasks, and kill the old ones when they return.
TEST_F(PartitionsTest, TasksBeyondThePingsAreLostAndReplacedAndEndWhenTheyAreReachedAgain) {
  EXPECT_EQ(run(minutes(10)).master_stats().agents_unreachable, 1);
  EXPECT_EQ(census_.total().lost, 8);
  EXPECT_EQ(census_.total().submitted, 88);
  EXPECT_EQ(census_.total().running, 80);
}

TEST_F(PartitionsTest, ALeaderWhoIsCutOffIsReplaced) {
  scenario_.policy.masters = 3;
  scenario_.faults = {
      {.kind = kCutOff, .at = minutes(10), .heal = minutes(10), .master = "leader"}};
  World world(scenario_, census_, {.checker = &views_});
  world.run_until(Time{} + minutes(9));
  const Master* const first = world.leader();
  world.run_until(Time{} + minutes(15));
  ASSERT_NE(world.leader(), nullptr);
  EXPECT_NE(world.leader(), first);
  world.run();
  EXPECT_EQ(views_.disagreement(world), "");
  EXPECT_EQ(census_.total().lost, 0);
  EXPECT_EQ(census_.total().running, 80);
}

}  // namespace
}  // namespace meseta
