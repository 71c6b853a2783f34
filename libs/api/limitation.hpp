// This file fills in the field `limitation` of a task status, which names the resource whose limit
// the task has exceeded.
#pragma once

#include "engine/base/text.hpp"
#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta::api {

[[nodiscard]] constexpr bool has_limitation(StatusReason reason) {
  return reason == StatusReason::ContainerLimitationMemory ||
         reason == StatusReason::ContainerLimitationDisk;
}

// Returns `known`, a serialized partial TaskStatus (see StatusDetails), with the `limitation` for
// `reason` added. The reported amount is the task's limit, not its actual usage.
[[nodiscard]] Text with_limitation(const Text& known, StatusReason reason, const TaskInfo& task);

}  // namespace meseta::api
