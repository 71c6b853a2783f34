// The container of a group is that of its executor, which has no process. So each task of the
// group inherits from it what its own container does not say.
//
// A volume of the executor at an absolute path is at that path in each task. One at a relative path
// is in the executor's sandbox, where tasks reach it by a volume of the type PARENT.
#pragma once

#include "api/container.hpp"

namespace meseta::api {

// `described`: the task has a container of its own. Otherwise `task` is the agent's default, and
// what the executor says counts first.
void inherit(const Container& executor, bool described, Container& task);

}  // namespace meseta::api
