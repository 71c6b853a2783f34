// The `limitation` of a status names the resource of which a task has used too much.
#pragma once

#include "engine/base/text.hpp"
#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta::api {

[[nodiscard]] constexpr bool has_limitation(StatusReason reason) {
  return reason == StatusReason::ContainerLimitationMemory ||
         reason == StatusReason::ContainerLimitationDisk;
}

// Adds it to `known`, see StatusDetails. The amount is what the task may use.
[[nodiscard]] Text with_limitation(const Text& known, StatusReason reason, const TaskInfo& task);

}  // namespace meseta::api
