// Load growth makes the work of a scenario larger over the same time.
//
// Services get more instances, and batches get more tasks at shorter intervals. Traces are scaled,
// and stages get more tasks. These numbers are rounded up, except the jobs of a trace. What runs on
// every agent follows the size of the cluster instead. Goals and quotas stay as they are.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

// The placement rules of a scenario that make a task run on every agent.
class EveryAgentRules {
 public:
  explicit EveryAgentRules(const Scenario& scenario);

  // Returns true for a task of the framework that names `rules`, which can be empty.
  [[nodiscard]] bool apply_to(const FrameworkSpec& framework, const std::string& rules) const {
    return names_.contains(rules.empty() ? framework.rules : rules);
  }

 private:
  std::set<std::string> names_;
};

// One part of the work, with its size before and after the growth.
struct LoadPart {
  std::string name;
  std::string unit;  // For example `instance`. It is empty if the size of the part is unknown.
  std::uint64_t before = 0;
  std::uint64_t after = 0;
};

// Grows the scenario by `per_million` millionths, and returns all parts of its work. It refuses a
// growth beyond the limits of scenarios, and then leaves the scenario partly changed.
[[nodiscard]] Result<std::vector<LoadPart>> grow_load(Scenario& scenario,
                                                      std::uint64_t per_million);

}  // namespace meseta::planning
