// Task hooks are the places at which a Hook changes a task: in the master and in the agent.
#pragma once

#include <string>
#include <vector>

#include "engine/event/calls.hpp"
#include "engine/event/messages.hpp"
#include "modules/hook.hpp"

namespace meseta {

// Changes the labels and resources of the tasks in a framework's call.
void decorate_tasks(Hook& hook, FrameworkId framework, const Ref<FrameworkInfo>& info,
                    Accept& call);

// Changes the variables of a task's command, each of the form `NAME=value`.
void decorate_environment(Hook& hook, const RunTask& run, std::vector<std::string>& variables);

}  // namespace meseta
