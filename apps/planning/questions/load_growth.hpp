// grow_load() increases the amount of work that a scenario submits in the same period of time.
//
// Services get more instances, and batches get more tasks at shorter intervals. Traces are scaled,
// and stages get more tasks. These numbers are rounded up, except for the number of jobs in a
// trace. Tasks that run on every agent do not grow, because their number follows the size of the
// cluster. Goals and quotas stay unchanged.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

// EveryAgentRules knows which of a scenario's named placement rules make a task run on every agent.
class EveryAgentRules {
 public:
  explicit EveryAgentRules(const Scenario& scenario);

  // Returns true if a task with the placement rules named `rules` runs on every agent. If `rules`
  // is empty, the framework's default rules are used.
  [[nodiscard]] bool apply_to(const FrameworkSpec& framework, const std::string& rules) const {
    return names_.contains(rules.empty() ? framework.rules : rules);
  }

 private:
  std::set<std::string> names_;
};

// One part of the work, with its size before and after the growth.
struct LoadPart {
  std::string name;
  // What `before` and `after` count, such as `instance`. The string is empty if the size of this
  // part is unknown.
  std::string unit;
  std::uint64_t before = 0;
  std::uint64_t after = 0;
};

// Increases the scenario's load by `per_million` millionths, and returns the size of each part of
// the load. Returns an error if the result would exceed the limits for scenarios. The scenario is
// then left partly changed.
[[nodiscard]] Result<std::vector<LoadPart>> grow_load(Scenario& scenario,
                                                      std::uint64_t per_million);

}  // namespace meseta::planning
