// agent_facts.hpp has what a plan asks about an agent, apart from its tasks.
#pragma once

#include <string>

#include "engine/resources/resources.hpp"
#include "model/scenario/cluster.hpp"

namespace meseta::planning {

// By the labels and taints that Kubernetes gives such nodes.
[[nodiscard]] bool is_control_plane(const AgentClass& agents);
// Why autoscalers keep its agents. Empty: they do not.
[[nodiscard]] std::string autoscaler_mark(const AgentClass& agents);
// The used part of its fullest resource.
[[nodiscard]] double fullness_of(const Resources& total, const Quantities& free);

}  // namespace meseta::planning
