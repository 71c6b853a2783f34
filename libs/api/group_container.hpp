// This file computes the container settings of a task in a task group. The group's container is
// described by its executor, but that executor has no process. So each task inherits the executor's
// settings that the task does not set itself.
//
// An executor's volume with an absolute path is mounted at that path in each task. A volume with a
// relative path is in the executor's sandbox, and tasks reach it through a volume of the type
// PARENT.
#pragma once

#include "api/container.hpp"

namespace meseta::api {

// Merges the executor's container settings into `task`. `described` is true if the task has its own
// ContainerInfo, whose settings then take precedence. Otherwise `task` holds the agent's defaults,
// and the executor's settings take precedence.
void inherit(const Container& executor, bool described, Container& task);

}  // namespace meseta::api
