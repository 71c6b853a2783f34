// These functions resolve the secrets of a container. That happens once, before a containerizer
// sees the container.
//
// Checks also use the values from that moment, so a task does not become unhealthy when the secret
// store is down or has changed. common/secret_files.hpp says where secret files are stored, and for
// how long.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/command.hpp"
#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/secret_files.hpp"

namespace meseta {

// Resolves the container's secrets, and returns the secret files, which are not written yet. Secret
// variables are added to the environment of `command`. Secret volumes become volumes of the kind
// Provided, or links in the sandbox if the agent is not root. `role` is the role whose secret
// references the container may use. If it is empty, references are refused. This function can
// block.
[[nodiscard]] Result<SecretFiles> resolve_secrets(const SandboxOptions& options,
                                                  const std::string& role,
                                                  ContainerConfig& container,
                                                  api::Command& command);

// Creates the folder of `secrets` and writes its files. Returns an error if the folder would not be
// on a file system in memory, or if a write fails.
[[nodiscard]] Result<void> write_secret_files(const SecretFiles& secrets,
                                              const std::optional<Owner>& owner);

// Adds the secret variables of the task's check with this `purpose` to `environment`. `task` is the
// path of the running container's TaskFolder.
void add_check_secrets(const std::string& task, CheckPurpose purpose,
                       std::vector<std::string>& environment);

// Returns the task's sensitive health check command (Command::secret_health_argv) as it was at the
// launch. Returns an empty list if its secret file is gone. `task` is the path of the TaskFolder.
[[nodiscard]] std::vector<std::string> secret_health_argv(const std::string& task);

// Hides `folder`, the agent's folder of secrets, by mounting an empty tmpfs over it. This applies
// only to a task that runs as root, has its own mount namespace, and would otherwise see the
// folder.
void hide_secrets_folder(const std::string& folder, const ContainerConfig& container,
                         ContainerPlan& plan);

// Returns an error unless `folder` is on a tmpfs or ramfs, because secret files must not be written
// to a disk.
[[nodiscard]] Result<void> check_secrets_tmpfs(const std::string& folder);

}  // namespace meseta
