// The functions in this file turn the launcher's reports about tasks into status updates.
//
// The launcher acts as the built-in executor. So an update has the source Executor if it says
// RUNNING, or if it is terminal and has no reason (the task exited or was killed). An update has
// the source Agent if it is terminal and has a reason, or if the task was dropped before its
// launch.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_task_started(State& a, const TaskStarted& report, const Turn& turn);
void on_task_ended(State& a, const TaskEnded& report, const Turn& turn);
// Handles the result of a status check or health check.
void on_task_checked(State& a, const TaskChecked& report, const Turn& turn);

}  // namespace meseta::agent
