// A volume rescue saves the covered folders of an instance that an earlier release has started.
//
// The keeper of that release removes the anonymous volumes with the container. The engine keeps a
// volume that another container has, so the rescue creates a holder for each volume: a container
// that never starts. When the instance has ended, the rescue copies each volume into the folder
// that it has covered, and removes the holder. If that fails, the holder and the volume stay.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Runs the rescue for the container of this task folder, and returns the exit status. See
// keeper_protocol::kRescue. Several rescues of one container can run at the same time.
[[nodiscard]] int rescue_volumes(const std::string& folder, const std::string& notes);

// Refuses if a holder still has files that will replace this folder of the host.
[[nodiscard]] Result<void> check_nothing_held(const std::string& host_path, DockerEngine& engine);

}  // namespace meseta::docker
