// follow_agents() adapts the tasks whose placement rules have `every_agent` (one task on each
// agent) to a change in the size of the cluster.
//
// A recorded task whose agent does not exist is removed. An agent counts as new if it has neither
// an explicit name nor a recorded task. For each rule set with `every_agent` that allows a new
// agent, the agent gets a copy of the first task with that rule set. A service is limited to as
// many instances as there are agents that its rules allow.
#pragma once

#include "model/scenario/scenario.hpp"

namespace meseta {

void follow_agents(Scenario& scenario);

}  // namespace meseta
