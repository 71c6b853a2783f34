// This file has helpers with which capacity plans look up properties of an agent.
#pragma once

#include <string>

#include "engine/resources/resources.hpp"
#include "model/scenario/cluster.hpp"

namespace meseta::planning {

// Returns true if the agents have a label or taint with which Kubernetes marks its control plane
// nodes.
[[nodiscard]] bool is_control_plane(const AgentClass& agents);
// Returns the name of the mark that forbids autoscalers to remove these agents, or an empty string
// if they have no such mark.
[[nodiscard]] std::string autoscaler_mark(const AgentClass& agents);
// Returns the utilization of an agent's most used resource, as a fraction.
[[nodiscard]] double fullness_of(const Resources& total, const Quantities& free);

}  // namespace meseta::planning
