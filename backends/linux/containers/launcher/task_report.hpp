// What the engine is told of a task whose container has ended.
#pragma once

#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "engine/base/id.hpp"
#include "engine/event/task_reports.hpp"

namespace meseta {

[[nodiscard]] TaskEnded task_report(FrameworkId framework, const Text& task,
                                    const ContainerEnd& end);

// Why the container did not end as it should; empty: it ended by itself, or was killed.
[[nodiscard]] std::string end_failure(const ContainerEnd& end);

// What the task's health check has tried, and what came of it. `value`: as in CheckResult.
[[nodiscard]] std::string health_failure(const TaskInfo& task, std::optional<std::int32_t> value);
// Returns such a sentence for the HEALTHCHECK of an image, which has run `command`.
[[nodiscard]] std::string image_check_failure(const std::vector<std::string>& command,
                                              std::optional<std::int32_t> value);

}  // namespace meseta
