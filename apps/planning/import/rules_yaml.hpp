// These functions write the placement fields of a scenario as YAML. Fields with default values are
// omitted.
#pragma once

#include <span>
#include <string>

#include "placement/rules.hpp"

namespace meseta::planning {

// Returns the text as a YAML scalar. It is quoted unless YAML would read the unquoted text
// unchanged.
[[nodiscard]] std::string yaml_word(const std::string& text);

// Returns the YAML lines for an agent class's labels, taints, task limit and cordon.
[[nodiscard]] std::string terms_yaml(const placement::AgentProperties& terms);
// These two functions return a scenario's `rules` and `budgets` sections, or an empty string for an
// empty list.
[[nodiscard]] std::string rules_yaml(std::span<const placement::Rules> sets);
[[nodiscard]] std::string budgets_yaml(std::span<const placement::Budget> budgets);

}  // namespace meseta::planning
