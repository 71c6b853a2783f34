// The limits of a task are the maximum CPUs and memory that the task may use. They can be higher
// than its requests.
#pragma once

#include <vector>

#include "api/container.hpp"
#include "engine/resources/resources.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

// Fails if the task has a limit for a resource other than cpus and mem, or a limit below its
// request.
[[nodiscard]] Result<void> check_limits(const mesos::v1::TaskInfo& task,
                                        const Resources& requested);

// Sets the limits of a container that several tasks share. Each limit is the container's request,
// `requested`, plus the amounts by which the tasks' limits exceed their own requests. `requested`
// includes the tasks' requests. A resource that no task limits gets no limit.
void sum_limits(const std::vector<Ref<TaskInfo>>& tasks, const Resources& requested,
                Container& container);

}  // namespace meseta::api
