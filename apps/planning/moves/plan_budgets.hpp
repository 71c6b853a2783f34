// A PlanBudget is a limit on the evictions in a plan: a budget of the scenario, or the `at_least`
// of a service.
//
// `at_least` differs from a budget of Kubernetes in three ways:
//
//  1. It also holds tasks with `every_agent`, which get no replacement.
//  2. A preemption cannot exceed it.
//  3. If replacements start first, an instance that has a place can always move.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "placement/rule_index.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

struct PlanBudget {
  std::string name;
  std::vector<std::uint32_t> kinds;  // The kinds of the tasks that it protects.
  std::uint32_t away_max = 0;
  bool is_at_least = false;
  // The value is 1 if an instance can move only after its replacement has started, and else 0.
  std::uint32_t surge = 0;
};

// Returns the scenario's budgets in order, and then a budget for each simulated `at_least`.
[[nodiscard]] std::vector<PlanBudget> plan_budgets(const ClusterState& state,
                                                   const placement::RuleIndex& rule_index);

}  // namespace meseta::planning
