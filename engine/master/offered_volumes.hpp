// with_offered_volumes() handles a task or an executor that names a volume with a different
// container_path than the offer has.
//
// It replaces the path in the resources with the offer's path, so that the volume is the same
// resource in all resource accounting. The launcher reads the requested path from the payload.
#pragma once

#include "engine/event/info.hpp"

namespace meseta::master {

// Returns the task or executor with the container_path of each volume taken from `total`, the
// agent's total resources. Returns null for a null argument.
[[nodiscard]] Ref<TaskInfo> with_offered_volumes(const Ref<TaskInfo>& task, const Resources& total);
[[nodiscard]] Ref<ExecutorInfo> with_offered_volumes(const Ref<ExecutorInfo>& executor,
                                                     const Resources& total);

}  // namespace meseta::master
