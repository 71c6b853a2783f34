// A task or an executor may name another container_path for a volume than its offer has.
//
// Its resources then get that of the offer, so that a volume is the same resource in all accounts.
// The launcher finds the path that was asked for in the payload.
#pragma once

#include "engine/event/info.hpp"

namespace meseta::master {

// `total`: the resources of the agent. Null stays null.
[[nodiscard]] Ref<TaskInfo> with_offered_volumes(const Ref<TaskInfo>& task, const Resources& total);
[[nodiscard]] Ref<ExecutorInfo> with_offered_volumes(const Ref<ExecutorInfo>& executor,
                                                     const Resources& total);

}  // namespace meseta::master
