// with_executor() adds the `executor_id` to an update that lacks it. An agent knows it only if it
// has seen the task's container.
#pragma once

#include "engine/event/info.hpp"

namespace meseta::api {

[[nodiscard]] StatusUpdate with_executor(StatusUpdate status, const TaskInfo& task);

}  // namespace meseta::api
