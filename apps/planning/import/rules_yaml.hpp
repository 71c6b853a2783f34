// The YAML of rules is the fields of a scenario that have placement rules. Defaults are left out.
#pragma once

#include <span>
#include <string>

#include "placement/rules.hpp"

namespace meseta::planning {

// In quotes, unless YAML reads it as the same text without.
[[nodiscard]] std::string yaml_word(const std::string& text);

// Lines for a class of agents.
[[nodiscard]] std::string terms_yaml(const placement::AgentTerms& terms);
// Each is empty for an empty list.
[[nodiscard]] std::string rules_yaml(std::span<const placement::Rules> sets);
[[nodiscard]] std::string budgets_yaml(std::span<const placement::Budget> budgets);

}  // namespace meseta::planning
