// refuse_for_older_agents() rejects tasks that an agent of release 0.1.0 would run without their
// volumes or secrets. Such an agent has no field table, so the master must refuse these tasks on
// its behalf.
//
// Features that work on such an agent are not refused: named Docker volumes, and fields that a
// custom executor reads from its tasks. The CREATE operation is not refused either, because the
// volume gets its folder when the agent is upgraded.
#pragma once

#include <functional>
#include <vector>

#include "engine/event/operation.hpp"

namespace meseta::api::fields {

// Replaces each task that its older agent cannot run by an invalid task, whose payload names the
// unsupported field. Tasks for agents for which `is_older` returns false are not parsed.
void refuse_for_older_agents(const std::function<bool(AgentId)>& is_older,
                             std::vector<Operation>& operations);

}  // namespace meseta::api::fields
