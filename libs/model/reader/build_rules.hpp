// These functions build the placement rules of a scenario from its protobuf messages.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

[[nodiscard]] placement::AgentProperties build_agent_settings(const scenario::AgentClass& from,
                                                              const Building& building);

// Adds the placement rules and the disruption budgets to `built`. The frameworks and traces of
// `built` must already be set, because this function checks that the rule sets that they name
// exist.
void build_rules(const scenario::Scenario& from, const Building& building, Scenario& built);

}  // namespace meseta
