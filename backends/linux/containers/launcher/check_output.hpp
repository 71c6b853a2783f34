// The check output of an instance of a service is one line that says why its health check has
// failed. Many more can read it than can read the sandbox, so it has none of the task's secrets.
//
// The checks of other tasks write to their `stderr`, where frameworks of Mesos expect that.
#pragma once

#include <string>
#include <vector>

#include "api/command.hpp"
#include "engine/event/supervision.hpp"

namespace meseta {

// By its id and its variables, which all releases have given to instances.
[[nodiscard]] bool is_service_instance(const TaskInfo& task);

// The end of what a command has written, or the beginning of the body of an answer.
[[nodiscard]] std::string check_output_line(CheckKind kind, const std::string& output,
                                            const std::vector<std::string>& secrets);

// The same for a task that runs. Empty if its secrets cannot be found out.
// `folder`: the path of its TaskFolder.
[[nodiscard]] std::string check_output_of(const TaskInfo& task, const std::string& folder,
                                          const std::string& output);

}  // namespace meseta
