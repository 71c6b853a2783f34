// The limits of a task are the most CPUs and memory that it may use, beyond what it has requested.
#pragma once

#include <vector>

#include "api/container.hpp"
#include "engine/resources/resources.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

// Refused: a limit of another resource, or one below the request.
[[nodiscard]] Result<void> check_limits(const mesos::v1::TaskInfo& task,
                                        const Resources& requested);

// Sets the limits of a container that several tasks share: `requested`, which includes their
// requests, and what each may use beyond its request. None for a resource that no task limits.
void sum_limits(const std::vector<Ref<TaskInfo>>& tasks, const Resources& requested,
                Container& container);

}  // namespace meseta::api
