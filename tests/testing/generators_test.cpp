#include "testing/generators.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "testing/outcome.hpp"
#include "tests/testing/policies.hpp"

namespace meseta::test {
namespace {

// Searches 100 cases as rapidcheck does, and returns the shrunk counterexample if there is one.
template <class Value, class Fails>
std::optional<Value> counterexample(const rc::Gen<Value>& generator, Fails fails,
                                    std::uint64_t seed = 1) {
  rc::Random random(seed);
  for (int i = 0; i < 100; ++i) {
    const rc::Shrinkable<Value> drawn = generator(random.split(), 0);
    if (fails(drawn.value())) return rc::shrinkable::findLocalMin(drawn, fails).first;
  }
  return std::nullopt;
}

RC_GTEST_PROP(TestGenerators, ACorrectPolicyPassesEveryScenario, ()) {
  Keeper keeper;
  RC_ASSERT(run(*scenarios({.goals = {kThreeRun}}), keeper));
}

RC_GTEST_PROP(TestGenerators, ACorrectPolicyWithEndingTasksPassesEveryScenario, ()) {
  Scenario scenario{.framework = {.checkpoint = *rc::gen::arbitrary<bool>(),
                                  .partition_aware = *rc::gen::arbitrary<bool>()},
                    .goals = {kThreeRun}};
  scenario.cluster = *clusters();
  scenario.faults = *faults(scenario);
  Keeper keeper(Mistake::None, minutes(1));
  RC_ASSERT(run(scenario, keeper));
}

TEST(TestGenerators, EachMistakeIsFoundAndShrinksToFewFaults) {
  using enum Mistake;
  for (const Mistake mistake : {NeverReplaces, IgnoresFailed, LeavesReplacedTasks,
                                ClaimsOnlyRunning, ForgetsOnRestart, ThrowsOnUnknownTask}) {
    const auto fails = [&](const Scenario& scenario) {
      Keeper keeper(mistake);
      return !run(scenario, keeper).passed();
    };
    const auto found = counterexample(scenarios({.goals = {kThreeRun}}), fails);
    ASSERT_TRUE(found) << static_cast<int>(mistake);
    EXPECT_THAT(found->faults.size(), ::testing::AnyOf(1, 2)) << *found;
    Keeper correct;
    EXPECT_TRUE(run(*found, correct));
  }
}

TEST(TestGenerators, AScenarioShrinksToItsBase) {
  const Scenario base = with_partition();
  EXPECT_EQ(counterexample(scenarios(base), [](const Scenario&) { return true; }), base);
  EXPECT_EQ(counterexample(clusters({.agents = 2}), [](const Cluster&) { return true; }),
            Cluster{.agents = 2});
}

TEST(TestGenerators, FaultsShrinkToOneRoundFault) {
  const auto found = counterexample(faults({}), [](const std::vector<Fault>& drawn) {
    return std::ranges::any_of(drawn, [](const Fault& fault) {
      return fault.kind == Fault::Kind::CutOff && fault.heal >= seconds(10);
    });
  });
  ASSERT_TRUE(found);
  ASSERT_EQ(found->size(), 1);
  EXPECT_EQ(found->front().at, Duration{});
  EXPECT_EQ(found->front().heal, seconds(10));
  EXPECT_THAT(rc::toString(*found), ::testing::HasSubstr("{at: 0s, kind: cut_off, "));
}

TEST(TestGenerators, AProbabilityShrinksToCertainty) {
  const auto found = counterexample(faults({}, {Fault::Kind::KillTasks}),
                                    [](const std::vector<Fault>& drawn) { return !drawn.empty(); });
  ASSERT_TRUE(found);
  EXPECT_EQ(found->at(0).size, 1'000'000);
}

// A step to an invalid scenario would look like the failure, and hide it.
TEST(TestGenerators, EachStepOfShrinkingIsAValidScenario) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const Scenario base{.duration = seconds(30)};
    for (const Scenario& step : internal::simpler_scenarios(
             base, internal::draw_scenario(base, internal::default_kinds(), seed))) {
      Keeper keeper;
      ASSERT_TRUE(run(step, keeper)) << run(step, keeper);
    }
  }
}

RC_GTEST_PROP(TestGenerators, FaultsHaveTheGivenKindsAndHealInTime, ()) {
  const std::vector<Fault> drawn =
      *faults({.duration = seconds(10)}, {Fault::Kind::Lose, Fault::Kind::Restart});
  RC_ASSERT(!drawn.empty());
  for (const Fault& fault : drawn) {
    RC_ASSERT(fault.kind == (fault.heal ? Fault::Kind::Lose : Fault::Kind::Restart));
    RC_ASSERT(fault.at + fault.heal.value_or(Duration{}) <= seconds(10));
  }
}

TEST(TestGenerators, GiveUpIfNoFaultCanBeDrawn) {
  for (const rc::Gen<Scenario>& generator :
       {scenarios({}, {}), scenarios({}, {Fault::Kind::FailImages}), scenarios({.duration = {}}),
        scenarios({.cluster = {.masters = 0}})}) {
    EXPECT_THROW(generator(rc::Random(), 0).value(), rc::GenerationFailure);
  }
}

}  // namespace
}  // namespace meseta::test
