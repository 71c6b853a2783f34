// VolumeUse is the path and the mode with which a task or an executor requests a persistent volume.
// It is read from the payload, because the engine's resources have no mode, and keep the
// container_path with which the volume was created.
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
  Resources volume;  // The volume, with the container_path that the task or executor requests.
  bool read_only = false;
};

[[nodiscard]] std::vector<VolumeUse> volume_uses(const TaskInfo& task);
[[nodiscard]] std::vector<VolumeUse> volume_uses(const ExecutorInfo& executor);

// Fails if a task of the group mounts a path from the executor's sandbox at which another task has
// a persistent volume. The mounting task would see an ordinary folder instead of that volume.
[[nodiscard]] Result<void> check_group_volumes(const mesos::v1::Offer_Operation_LaunchGroup& group);

}  // namespace meseta::api
