#include "harness/check/fault_shrinker.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <functional>
#include <set>

namespace meseta::harness {
namespace {

using FaultSet = FaultShrinker::Faults;

// Returns the number of rounds. Results come in the opposite order of the starts.
int shrink_in_rounds(FaultShrinker& shrinker, const std::function<bool(const FaultSet&)>& fails) {
  int rounds = 0;
  for (; !shrinker.done(); ++rounds) {
    std::vector<FaultSet> round;
    while (const auto faults = shrinker.next()) round.insert(round.begin(), *faults);
    EXPECT_LE(round.size(), 64U);
    for (const FaultSet& faults : round) shrinker.note(faults, fails(faults));
  }
  return rounds;
}

RC_GTEST_PROP(FaultShrinker, FindsTheFaultsThatAreNeededInFewRounds, ()) {
  const auto count = *rc::gen::inRange(1U, 100U);
  std::set<std::uint32_t> needed;
  for (int left = *rc::gen::inRange(0, 4); left > 0; --left)
    needed.insert(*rc::gen::inRange(0U, count));
  FaultShrinker shrinker({.faults = count});
  const int rounds = shrink_in_rounds(shrinker, [&](const FaultSet& faults) {
    return std::includes(faults.begin(), faults.end(), needed.begin(), needed.end());
  });
  RC_ASSERT(shrinker.best() == FaultSet(needed.begin(), needed.end()));
  RC_ASSERT(shrinker.minimal());
  RC_ASSERT(shrinker.tally().failures == 5U);
  RC_ASSERT(rounds <= (count <= 3 ? 1 : count <= 6 ? 3 : 9));
}

RC_GTEST_PROP(FaultShrinker, CountsTheRunsOfItsResultWhateverFails, ()) {
  const auto repetitions = *rc::gen::inRange(1U, 9U);
  FaultShrinker shrinker({.faults = *rc::gen::inRange(0U, 12U), .repetitions = repetitions});
  std::multiset<FaultSet> ran;
  std::multiset<FaultSet> failed;
  shrink_in_rounds(shrinker, [&](const FaultSet& faults) {
    const bool fails = *rc::gen::inRange(0, 20) == 1;
    ran.insert(faults);
    if (fails) failed.insert(faults);
    return fails;
  });
  RC_ASSERT(ran.count(shrinker.best()) == repetitions);
  RC_ASSERT(shrinker.tally().runs == repetitions);
  RC_ASSERT(shrinker.tally().failures == failed.count(shrinker.best()));
  RC_ASSERT(failed.empty() || failed.contains(shrinker.best()));
  for (const FaultSet& faults : failed) RC_ASSERT(faults.size() >= shrinker.best().size());
}

TEST(FaultShrinker, FindsAPairThatEachThirdFaultHides) {
  FaultShrinker shrinker({.faults = 5});
  shrink_in_rounds(shrinker, [](const FaultSet& faults) { return faults == FaultSet{1, 4}; });
  EXPECT_EQ(shrinker.best(), (FaultSet{1, 4}));
}

TEST(FaultShrinker, DoesNotCallFaultsTheFewestThatSometimesPass) {
  FaultShrinker shrinker({.faults = 2});
  int runs = 0;
  shrink_in_rounds(shrinker,
                   [&](const FaultSet& faults) { return faults.size() == 2 && ++runs == 1; });
  EXPECT_FALSE(shrinker.minimal());
}

TEST(FaultShrinker, DoesNotTakeATrialWithoutAVerdictForAPass) {
  FaultShrinker shrinker({.faults = 1, .repetitions = 1});
  shrinker.note_unjudged(shrinker.next().value_or(FaultSet{}));
  shrink_in_rounds(shrinker, [](const FaultSet&) { return true; });
  EXPECT_EQ(shrinker.best(), FaultSet{0});
  EXPECT_FALSE(shrinker.minimal());
}

TEST(FaultShrinker, StartsNoTrialThatCannotBeatItsBest) {
  FaultShrinker shrinker({.faults = 3});
  int trials = 0;
  for (; const auto faults = shrinker.next(); ++trials)
    shrinker.note(*faults, std::ranges::binary_search(*faults, 0U));
  EXPECT_EQ(shrinker.best(), FaultSet{0});
  EXPECT_TRUE(shrinker.minimal());
  EXPECT_EQ(trials, 10);
}

TEST(FaultShrinker, SaysThatItsRoundsDidNotSuffice) {
  FaultShrinker shrinker({.faults = 40, .rounds_max = 2});
  EXPECT_EQ(shrink_in_rounds(shrinker, [](const FaultSet&) { return false; }), 2);
  EXPECT_EQ(shrinker.best().size(), 40U);
  EXPECT_FALSE(shrinker.minimal());
}

}  // namespace
}  // namespace meseta::harness
