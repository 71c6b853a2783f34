// These functions build the report that the engine receives when a task's container has ended, and
// the messages for failed health checks.
#pragma once

#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "engine/base/id.hpp"
#include "engine/event/task_reports.hpp"

namespace meseta {

[[nodiscard]] TaskEnded task_report(FrameworkId framework, const Text& task,
                                    const ContainerEnd& end);

// Returns why the container ended abnormally: an exceeded limit, or an unknown exit status. Returns
// an empty string in all other cases, such as a normal exit or a kill.
[[nodiscard]] std::string end_failure(const ContainerEnd& end);

// Returns a sentence that says what the task's failed health check tried and what the result was.
// `value` is the check's result, as in CheckResult.
[[nodiscard]] std::string health_failure(const TaskInfo& task, std::optional<std::int32_t> value);
// Returns a sentence that describes a failed run of an image's HEALTHCHECK. `command` is the
// check's command, and `value` is its exit code, if any.
[[nodiscard]] std::string image_check_failure(const std::vector<std::string>& command,
                                              std::optional<std::int32_t> value);

}  // namespace meseta
