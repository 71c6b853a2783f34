// A profile is found again in samples that were computed from it.
#include "planning/calibrate/cost_fit.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "planning/calibrate/profile_text.hpp"

namespace meseta::planning::cost_fit_test {
namespace {

// Each step costs 10 us, except those that a test sets.
class FittedCosts : public ::testing::Test {
 protected:
  FittedCosts() {
    for (int step = 0; step <= static_cast<int>(CostStep::Update); ++step) {
      set(static_cast<CostStep>(step), 10, 10, 10);
    }
  }
  // In us, with 1,000, 2,000 and 5,000 agents. Other work has disturbed most samples.
  void set(CostStep step, double small, double medium, double large) {
    for (const auto& [agents, us] : {std::pair{1'000U, small}, {2'000U, medium}, {5'000U, large}}) {
      samples_[step][agents] = {1'700 * us, 1'000 * us, 90'000 * us, 1'000 * us, 1'600 * us};
    }
  }
  void set(CostStep step, double us) { set(step, us, us, us); }
  [[nodiscard]] CostSpec::OfMaster of(const std::string& type) const {
    const CostProfile profile = fit_costs(samples_);
    return *std::find_if(profile.begin(), profile.end(),
                         [&](auto& one) { return one.type == type; });
  }
  static CostSpec::OfMaster cost(const char* type, int base, int per_item, int per_1000_agents) {
    return {type, microseconds(base), microseconds(per_item), microseconds(per_1000_agents)};
  }

  CostSamples samples_;
};

TEST_F(FittedCosts, AnItemIsTheDifferenceOfLongAndShortMessages) {
  set(CostStep::AcceptOne, 20 + 5);
  set(CostStep::AcceptMany, 20 + 50);
  EXPECT_EQ(of("accept"), cost("accept", 20, 5, 0));
}

TEST_F(FittedCosts, AnswersAreNotCountedTwice) {
  set(CostStep::ReconcileAll, 2);
  set(CostStep::ReconcileOne, 4 + 3 + 2);
  set(CostStep::ReconcileMany, 4 + 30 + 20);
  EXPECT_EQ(of("reconcile"), cost("reconcile", 4, 3, 0));
  EXPECT_EQ(of("update_forward"), cost("update_forward", 2, 0, 0));
  EXPECT_EQ(of("update"), cost("update", 8, 0, 0));
}

TEST_F(FittedCosts, OnlyAClearGrowthIsALine) {
  set(CostStep::Subscribe, 80, 110, 200);
  EXPECT_EQ(of("subscribe"), cost("subscribe", 50, 0, 30));
  set(CostStep::Subscribe, 80, 101, 119);
  EXPECT_EQ(of("subscribe"), cost("subscribe", 100, 0, 0));
}

TEST_F(FittedCosts, NoCostIsNegative) {
  set(CostStep::DeclineMany, 1);
  EXPECT_EQ(of("decline"), cost("decline", 10, 0, 0));
  EXPECT_EQ(of("offers"), cost("offers", 0, 10, 0));
}

TEST_F(FittedCosts, TheFileIsReadAsTheSameProfile) {
  set(CostStep::ReviveAlone, 101.23, 202.46, 506.15);
  const CostProfile profile = fit_costs(samples_);
  const std::string file = profile_file(profile, {.machine = "it's: #1\n", .method = "\"m\""});
  EXPECT_EQ(parse_cost_profile(file, "p.yaml").value(), profile);
}

}  // namespace
}  // namespace meseta::planning::cost_fit_test
