#include "planning/run/cost_warning.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "model/reader/cost_profile.hpp"

namespace meseta::planning {
namespace {

using ::testing::HasSubstr;

TEST(CostWarning, ComesIfAMasterCouldNotHandleWhatCostsNothing) {
  const CostProfile& profile = default_cost_profile();
  const auto ack =
      std::find_if(profile.begin(), profile.end(), [](auto& one) { return one.type == "ack"; });
  ASSERT_NE(ack, profile.end());
  Scenario scenario;
  Summary summary;
  summary.simulated = ack->base * 20'000'000;
  summary.messages = {{"ack", 9'999'999}, {"run_task", 1'000'000'000}};
  EXPECT_EQ(cost_warning(scenario, summary, {}), "");
  summary.messages[0].count = 10'000'000;
  EXPECT_THAT(cost_warning(scenario, summary, {}),
              HasSubstr("50 % of its time to handle these messages, mostly for ack"));
  scenario.costs.handle = {{"ack", microseconds(1)}};
  EXPECT_EQ(cost_warning(scenario, summary, {}), "");
}

TEST(CostWarning, ComesIfAMessageWaitedASecondForTheMaster) {
  Scenario scenario;
  scenario.costs.master = default_cost_profile();
  MasterLoad load{.wait_max = seconds(1) - nanoseconds(1)};
  load.busy[kind_of<Ack>] = seconds(2);
  load.busy[kind_of<Update>] = seconds(3);
  EXPECT_EQ(cost_warning(scenario, {}, load), "");
  load.wait_max = seconds(1);
  EXPECT_THAT(cost_warning(scenario, {}, load), HasSubstr("saturated"));
  EXPECT_THAT(cost_warning(scenario, {}, load), HasSubstr("was for update;"));
}

}  // namespace
}  // namespace meseta::planning
