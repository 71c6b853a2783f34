// scenario_board.hpp makes the placement::RuleIndex of a scenario.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "model/scenario/scenario.hpp"
#include "placement/rule_index.hpp"

namespace meseta {

// If not, a rule index would forbid nothing.
[[nodiscard]] bool has_rules(const Scenario& scenario);

// The agents are in the order of the scenario. Kind 0 has no rules, and Scenario::rules follow.
[[nodiscard]] placement::Layout layout_of(const Scenario& scenario);
[[nodiscard]] placement::RuleIndex rule_index_of(placement::Layout layout);

// The kinds of layout_of() by the names of their rules.
class KindNames {
 public:
  explicit KindNames(const Scenario& scenario);

  // `rules` are those of a task of the framework, and can be empty.
  [[nodiscard]] std::uint32_t kind(const FrameworkSpec& framework, std::string_view rules) const;

 private:
  std::map<std::string, std::uint32_t, std::less<>> kinds_;
};

}  // namespace meseta
