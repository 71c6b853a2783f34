// These tests run Keeper in a simulated cluster: see docs/frameworks/property_tests.md.
#include "keeper.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "testing/generators.hpp"
#include "testing/matchers.hpp"

using namespace meseta::test;

RC_GTEST_PROP(Keeper, KeepsThreeTasksUnderFaults, ()) {
  const Scenario scenario = *scenarios({.goals = {"tasks.running == 3"}});
  Keeper keeper;
  RC_ASSERT(run(scenario, keeper));
}

TEST(Keeper, ReplacesTheTaskOfARebootedAgent) {
  const Fault fault{.kind = Fault::Kind::Reboot, .at = meseta::minutes(1), .agents = "agent-0000"};
  Keeper keeper;
  EXPECT_THAT(run({.faults = {fault}, .goals = {"tasks.running == 3"}}, keeper), Passes());
  EXPECT_EQ(keeper.launched(), 4);
}
