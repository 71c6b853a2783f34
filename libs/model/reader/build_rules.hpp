// build_rules.hpp makes the placement rules of a scenario from the protobuf messages.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

[[nodiscard]] placement::AgentTerms build_agent_terms(const scenario::AgentClass& from,
                                                      const Building& building);

// Adds rules and budgets. `made` must have its frameworks and traces, whose references it checks.
void build_rules(const scenario::Scenario& from, const Building& building, Scenario& made);

}  // namespace meseta
