// launch() handles the LAUNCH and LAUNCH_GROUP operations in an ACCEPT call.
//
// Each task of a LAUNCH is checked against the remaining resources, and is then sent to the agent
// or rejected. The tasks of a group are sent together, and are all rejected if one of them is
// invalid. An executor that is not running on the agent yet starts with its first task, and also
// takes its resources from the offers.
#pragma once

#include "engine/master/bundle.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Launches the operation's tasks with the bundle's resources. `id` is the operation's id. Launches
// cannot have an id, so the tasks are rejected unless it is empty.
void launch(State& m, Bundle& bundle, const Text& id, const Operation::Launch& operation,
            const Turn& turn);
void launch(State& m, Bundle& bundle, const Text& id, const Operation::LaunchGroup& group,
            const Turn& turn);

// Rejects a task by sending a terminal update to its framework. The agent is not involved.
void turn_down(State& m, Slot framework, const TaskInfo& task, TaskState state, StatusReason reason,
               const Text& message, const Turn& turn);

}  // namespace meseta::master
