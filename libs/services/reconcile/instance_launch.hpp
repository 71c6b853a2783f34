// The launch of an instance is the operation that starts its task, or its group of tasks.
#pragma once

#include <vector>

#include "engine/event/operation.hpp"
#include "services/host.hpp"

namespace meseta::services {

// The program of a service that consists of its sidecars.
inline constexpr const char* kIdleCommand = "exec sleep 2147483647";

// The scalars that one instance needs, with its steps and sidecars but without its volume.
[[nodiscard]] Resources resources_of(const TaskSpec& task);
// Returns the GPUs that an instance with `all_gpus` takes on this agent beyond resources_of().
[[nodiscard]] Resources further_gpus(const TaskSpec& task, const AgentInfo& agent);
// Its steps, then its sidecars.
[[nodiscard]] std::vector<const Companion*> companions_of(const TaskSpec& task);

// `resources`: all of the instance. The executor of a group gets the ports and the volume, so that
// each of its tasks can use them.
[[nodiscard]] Operation launch_of(const TaskSpec& task, const Instance& instance,
                                  const Resources& resources, Payloads payloads);

}  // namespace meseta::services
