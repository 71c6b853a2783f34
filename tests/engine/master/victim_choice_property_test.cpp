// VictimChoice beside a search through all sets.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tests/oracles/victim_sets.hpp"

namespace meseta::victim_choice_test {
namespace {

using master::VictimProblem;

std::uint32_t below(std::uint32_t end) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0U, end));
}

std::uint32_t bits_of(std::span<const std::uint32_t> candidates) {
  std::uint32_t set = 0;
  for (const std::uint32_t i : candidates) set |= 1U << i;
  return set;
}

VictimProblem::Effect some_effect(VictimProblem& problem) {
  VictimProblem::Effect effect = problem.next_effect();
  for (std::size_t n = 0; n < problem.needs.size(); ++n) problem.gives.push_back(below(5));
  for (std::uint32_t a = 0; a < problem.allowances.size(); ++a) {
    if (below(2) == 1) problem.takes.push_back({a, below(4)});
  }
  effect.takes_end = problem.takes.size();
  return effect;
}

// As for one of two GPU cards, all of whose users must end.
struct EitherSet final : master::VictimTest {
  [[nodiscard]] bool passes(std::span<const std::uint32_t> chosen) const override {
    return (bits_of(chosen) & a) == a || (bits_of(chosen) & b) == b;
  }
  std::uint32_t a = below(32);
  std::uint32_t b = below(32);
};

VictimProblem some_problem(const EitherSet& test) {
  VictimProblem problem;
  for (auto n = below(4); n > 0; --n) problem.needs.push_back(1 + below(9));
  for (auto n = below(3); n > 0; --n) problem.allowances.push_back(below(6));
  const std::uint32_t priorities = 1 + below(3);
  const bool ranked = below(3) == 1;
  VictimProblem::Candidate one;
  for (auto n = 3 + below(7); n > 0; --n) {
    if (problem.candidates.empty() || below(3) > 0) {  // Otherwise it is like the one before.
      one = {.level = {static_cast<Priority>(below(priorities)), 1 + below(5) / 4},
             .effect = some_effect(problem)};
      if (ranked) one.level.rank = make_ref(Rank{{Ratio{below(2)}}});
      if (below(4) == 1) one.executor = below(problem.executors.size() + 1);
    }
    if (one.executor == problem.executors.size())
      problem.executors.push_back({below(4) / 3, some_effect(problem)});
    if (one.executor != VictimProblem::kNoExecutor)
      problem.executors[one.executor].tasks += one.level.tasks;
    one.lost_work = below(20);
    problem.candidates.push_back(one);
  }
  if (below(3) == 1) problem.test = &test;
  return problem;
}

RC_GTEST_PROP(VictimChoice, WithEnoughStepsItFindsTheCheapestSetOfSeveralProblems, ()) {
  master::VictimChoice choice;
  std::optional<master::VictimCost> to_beat;
  std::optional<PlainCost> so_far;
  for (int i = 0; i < 6; ++i) {
    const EitherSet test;
    const VictimProblem problem = some_problem(test);
    const std::optional<PlainCost> best = cheapest_set(problem);
    std::uint32_t steps = UINT32_MAX;
    const auto alone = choice.choose(problem, nullptr, steps);
    RC_ASSERT(alone.has_value() == best.has_value());
    if (!alone || !best) continue;
    RC_ASSERT(cost_of_set(problem, bits_of(alone->candidates)) == best);
    const auto better = choice.choose(problem, to_beat ? &*to_beat : nullptr, steps);
    RC_ASSERT(better.has_value() == (!so_far || *best < *so_far));
    if (better) RC_ASSERT(cost_of_set(problem, bits_of(better->candidates)) == best);
    to_beat = alone->cost;
    so_far = best;
  }
}

RC_GTEST_PROP(VictimChoice, WithFewStepsItsSetIsAllowedAndNoVictimCanBeSpared, ()) {
  const EitherSet test;
  const VictimProblem problem = some_problem(test);
  std::uint32_t steps = below(20);
  const auto victims = master::VictimChoice().choose(problem, nullptr, steps);
  if (problem.allowances.empty())
    RC_ASSERT(victims.has_value() == cheapest_set(problem).has_value());
  if (!victims) return;
  const std::uint32_t set = bits_of(victims->candidates);
  RC_ASSERT(cost_of_set(problem, set).has_value());
  for (const std::uint32_t i : victims->candidates)
    RC_ASSERT(!cost_of_set(problem, set & ~(1U << i)));
}

}  // namespace
}  // namespace meseta::victim_choice_test
