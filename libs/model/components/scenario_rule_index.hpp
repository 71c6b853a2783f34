// scenario_rule_index.hpp builds the placement::RuleIndex of a scenario.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "model/scenario/scenario.hpp"
#include "placement/rule_index.hpp"

namespace meseta {

// Returns true if the scenario can restrict placement: it has placement rules or Slurm settings, or
// agents that are cordoned, tainted or limited in their number of tasks. Otherwise a rule index
// would forbid nothing.
[[nodiscard]] bool has_rules(const Scenario& scenario);

// Returns the scenario's agents, in their order in the scenario, and its task kinds. Kind 0 has no
// rules, and the entries of Scenario::rules are kinds 1, 2 and so on.
[[nodiscard]] placement::Layout layout_of(const Scenario& scenario);
[[nodiscard]] placement::RuleIndex rule_index_of(placement::Layout layout);

// KindNames maps the name of a set of placement rules to the number of its task kind in
// layout_of().
class KindNames {
 public:
  explicit KindNames(const Scenario& scenario);

  // Returns the kind of a task of `framework`. `rules` names the task's own placement rules. If
  // `rules` is empty, the framework's rules apply. Returns 0 for an unknown name.
  [[nodiscard]] std::uint32_t kind(const FrameworkSpec& framework, std::string_view rules) const;

 private:
  std::map<std::string, std::uint32_t, std::less<>> kinds_;
};

}  // namespace meseta
