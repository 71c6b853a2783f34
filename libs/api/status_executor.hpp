// with_executor() adds the `executor_id` to a status update that lacks it. An agent sets that id
// itself only if it has seen the task's container.
#pragma once

#include "engine/event/info.hpp"

namespace meseta::api {

[[nodiscard]] StatusUpdate with_executor(StatusUpdate status, const TaskInfo& task);

}  // namespace meseta::api
