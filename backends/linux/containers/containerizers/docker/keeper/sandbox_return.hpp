// Returns the folders that a container has made in its sandbox to an agent that is not root.
//
// The agent cannot empty a folder of another user, but its engine can change the owner. So this
// program runs once more, as root in a container that has nothing of the machine but the sandbox.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// The only argument of this program in that container.
inline constexpr const char* kReturnFolders = "--return-folders";

// Does nothing if the agent can empty all folders. The task's container must be gone: the new one
// has its name and labels, so the agent removes it whatever happens to this process.
[[nodiscard]] Result<void> return_sandbox(const ContainerPlan::Docker& container,
                                          const std::string& program, DockerEngine engine);

// The work in that container. Returns the exit code.
[[nodiscard]] int return_folders();

}  // namespace meseta::docker
