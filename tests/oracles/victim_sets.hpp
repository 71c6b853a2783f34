// cost_of_set() is the plain reading of a VictimProblem, for a set of candidates given as bits.
#pragma once

#include <algorithm>

#include "engine/master/preemption/victim_choice.hpp"
#include "tests/oracles/victims_oracle.hpp"

namespace meseta {

// No value unless the set solves the problem. A rank must be a whole number from 0 on.
inline std::optional<PlainCost> cost_of_set(const master::VictimProblem& problem,
                                            std::uint32_t set) {
  PlainCost cost;
  std::vector<std::uint32_t> chosen;
  std::vector<master::VictimProblem::Effect> effects;
  std::map<std::uint32_t, std::uint32_t> ended;
  for (std::uint32_t i = 0; i < problem.candidates.size(); ++i) {
    if ((set >> i & 1U) == 0) continue;
    const auto& [level, lost, effect, executor] = problem.candidates[i];
    chosen.push_back(i);
    effects.push_back(effect);
    ended[executor] += level.tasks;
    cost.tasks.insert(cost.tasks.end(), level.tasks,
                      {level.priority, level.rank ? level.rank->keys[0].part : -1});
    cost.lost += static_cast<double>(lost);
  }
  for (std::uint32_t i = 0; i < problem.executors.size(); ++i) {
    if (ended[i] == problem.executors[i].tasks) effects.push_back(problem.executors[i].effect);
  }
  std::vector<std::int64_t> needs = problem.needs;
  std::vector<std::int64_t> allowances = problem.allowances;
  for (const auto& effect : effects) {
    for (std::size_t n = 0; n < needs.size(); ++n)
      needs[n] -= problem.gives[effect.gives_begin + n];
    for (std::uint32_t t = effect.takes_begin; t < effect.takes_end; ++t) {
      if ((allowances[problem.takes[t].allowance] -= problem.takes[t].amount) < 0)
        return std::nullopt;
    }
  }
  if (std::ranges::any_of(needs, [](std::int64_t need) { return need > 0; })) return std::nullopt;
  if (problem.test != nullptr && !problem.test->passes(chosen)) return std::nullopt;
  std::sort(cost.tasks.rbegin(), cost.tasks.rend());
  return cost;
}

inline std::optional<PlainCost> cheapest_set(const master::VictimProblem& problem) {
  std::optional<PlainCost> best;
  for (std::uint32_t set = 0; set < 1U << problem.candidates.size(); ++set) {
    const std::optional<PlainCost> cost = cost_of_set(problem, set);
    if (cost && (!best || *cost < *best)) best = cost;
  }
  return best;
}

}  // namespace meseta
