// A PlanBudget limits the evictions in a plan. It is either a disruption budget of the scenario, or
// the `at_least` of a service.
//
// `at_least` differs from a Kubernetes disruption budget in three ways:
//
//  1. It also protects tasks with `every_agent`, which get no replacement.
//  2. Preemption must respect it.
//  3. If replacements start first, an instance can always move, provided that its replacement fits.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "placement/rule_index.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

struct PlanBudget {
  std::string name;
  std::vector<std::uint32_t> kinds;  // The kinds of tasks that the budget protects.
  std::uint32_t away_max = 0;
  bool is_at_least = false;
  // The number of extra evictions to allow. It is 1 if an instance can move only after its
  // replacement has started, and 0 otherwise.
  std::uint32_t surge = 0;
};

// Returns the scenario's budgets in their order, followed by one budget for each simulated service
// with an `at_least`.
[[nodiscard]] std::vector<PlanBudget> plan_budgets(const ClusterState& state,
                                                   const placement::RuleIndex& rule_index);

}  // namespace meseta::planning
