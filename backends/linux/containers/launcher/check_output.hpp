// The "check output" of a service instance is one line that says why its health check has failed.
// Many more users can read this line than can read the sandbox, so the task's secrets are removed
// from it.
//
// The checks of other tasks write to the task's `stderr`, where Mesos frameworks expect that
// output.
#pragma once

#include <string>
#include <vector>

#include "api/command.hpp"
#include "engine/event/supervision.hpp"

namespace meseta {

// Returns true if `task` is an instance of a service. Instances are recognized by their id and
// environment variables, which every release has set.
[[nodiscard]] bool is_service_instance(const TaskInfo& task);

// Returns the output of a failed check as one line, with `secrets` hidden. The line has the end of
// a command's output, or the beginning of the body of an HTTP response.
[[nodiscard]] std::string check_output_line(CheckKind kind, const std::string& output,
                                            const std::vector<std::string>& secrets);

// Returns the `output` of a running task's health check as one line, with the task's secrets
// hidden. Returns an empty string if the secrets cannot be determined. `folder` is the path of the
// task's TaskFolder.
[[nodiscard]] std::string check_output_of(const TaskInfo& task, const std::string& folder,
                                          const std::string& output);

}  // namespace meseta
