// VolumeUse is where and how a task or an executor asks for a persistent volume. The engine's
// resources have no mode, and the container_path with which the volume was created.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/event/info.hpp"

namespace mesos::v1 {
class Offer_Operation_LaunchGroup;
}  // namespace mesos::v1

namespace meseta::api {

struct VolumeUse {
  Resources volume;  // With the container_path that is asked for.
  bool read_only = false;
};

[[nodiscard]] std::vector<VolumeUse> volume_uses(const TaskInfo& task);
[[nodiscard]] std::vector<VolumeUse> volume_uses(const ExecutorInfo& executor);

// Refuses a task that expects a volume of another task in the sandbox of their executor. It would
// get a plain folder.
[[nodiscard]] Result<void> check_group_volumes(const mesos::v1::Offer_Operation_LaunchGroup& group);

}  // namespace meseta::api
