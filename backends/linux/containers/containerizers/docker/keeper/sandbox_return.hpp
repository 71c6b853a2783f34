// reclaim_sandbox() makes an agent that is not root the owner of the folders that a Docker
// container has created in its sandbox.
//
// The agent cannot empty a folder that belongs to another user, but the Docker engine can change
// the folder's owner. So meseta-docker runs once more, as root in a helper container that can write
// to nothing on the machine except the sandbox.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// The only argument of meseta-docker when it runs in the helper container that changes the owner of
// the sandbox's folders.
inline constexpr const char* kReclaimFolders = "--return-folders";

// Runs a helper container that makes the agent the owner of all folders in the sandbox. Does
// nothing if the agent can already empty all folders. The task's container must have been removed,
// because the helper reuses its name and labels. The agent therefore removes the helper whatever
// happens to this process.
[[nodiscard]] Result<void> reclaim_sandbox(const ContainerPlan::Docker& container,
                                           const std::string& program, DockerEngine engine);

// Makes the agent the owner of all folders in the sandbox. This function runs inside the helper
// container, and returns the exit code.
[[nodiscard]] int reclaim_folders();

}  // namespace meseta::docker
