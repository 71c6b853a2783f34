// These functions build the operation that launches the task or the task group of an instance.
#pragma once

#include <vector>

#include "engine/event/operation.hpp"
#include "services/host.hpp"

namespace meseta::services {

// The main command of a service that consists only of sidecars. It does nothing but keep the
// instance alive.
inline constexpr const char* kIdleCommand = "exec sleep 2147483647";

// Returns the scalar resources that one instance needs, including its steps and sidecars but not
// its volume.
[[nodiscard]] Resources resources_of(const TaskSpec& task);
// Returns the GPUs that an instance with `all_gpus` takes on this agent in addition to
// resources_of(task).
[[nodiscard]] Resources further_gpus(const TaskSpec& task, const AgentInfo& agent);
// Returns the task's steps, followed by its sidecars.
[[nodiscard]] std::vector<const Companion*> companions_of(const TaskSpec& task);

// Returns the operation that launches the instance. `resources` are the resources of the whole
// instance. In a task group, the executor gets the ports and the volume, so that every task of the
// group can use them.
[[nodiscard]] Operation launch_of(const TaskSpec& task, const Instance& instance,
                                  const Resources& resources, Payloads payloads);

}  // namespace meseta::services
