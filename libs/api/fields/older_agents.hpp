// refuse_for_older_agents() keeps from agents of 0.1.0 the tasks that they would run without their
// volumes or secrets. Such an agent has no field table, so its master refuses for it.
//
// What works there is not refused: named volumes of the Docker engine, and what a custom executor
// reads from its tasks. Nor is CREATE: the volume gets its folder when the agent is upgraded.
#pragma once

#include <functional>
#include <vector>

#include "engine/event/operation.hpp"

namespace meseta::api::fields {

// Replaces each such task by an invalid one, whose payload names the field. The descriptions of
// tasks for other agents are not read.
void refuse_for_older_agents(const std::function<bool(AgentId)>& is_older,
                             std::vector<Operation>& operations);

}  // namespace meseta::api::fields
