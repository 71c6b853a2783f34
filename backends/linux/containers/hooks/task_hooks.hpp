// These functions let a Hook module change a task, in the master and in the agent.
#pragma once

#include <string>
#include <vector>

#include "engine/event/calls.hpp"
#include "engine/event/messages.hpp"
#include "modules/hook.hpp"

namespace meseta {

// Lets `hook` change the labels and resources of the tasks in a framework's ACCEPT call.
void decorate_tasks(Hook& hook, FrameworkId framework, const Ref<FrameworkInfo>& info,
                    Accept& call);

// Lets `hook` change the environment variables of a task's command. Each variable has the form
// `NAME=value`.
void decorate_environment(Hook& hook, const RunTask& run, std::vector<std::string>& variables);

}  // namespace meseta
