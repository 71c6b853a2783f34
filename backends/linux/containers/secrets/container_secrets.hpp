// The secrets of a container are resolved once, before a containerizer sees it.
//
// Checks get the values of that moment too, so a store that is down or has changed makes no task
// unhealthy. container/secret_files.hpp says where files are, and for how long.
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

// Secret variables become variables of `command`. Secret volumes become provided ones, or links in
// the sandbox if the agent is not root. Their files are not written yet. Can block.
// `role`: whose references the container can use; empty: none.
[[nodiscard]] Result<SecretFiles> resolve_secrets(const SandboxOptions& options,
                                                  const std::string& role,
                                                  ContainerConfig& container,
                                                  api::Command& command);

// Refused: the folder would not be in memory.
[[nodiscard]] Result<void> write_secret_files(const SecretFiles& secrets,
                                              const std::optional<Owner>& owner);

// `task`: the path of the TaskFolder of a container that runs.
void add_check_secrets(const std::string& task, CheckPurpose purpose,
                       std::vector<std::string>& environment);

// Returns Command::secret_health_argv as it was at the launch, or no words if the file is gone.
[[nodiscard]] std::vector<std::string> secret_health_argv(const std::string& task);

// Covers `folder` with an empty one, if a task of root would see it in a mount namespace of its
// own.
void hide_secrets_folder(const std::string& folder, const ContainerConfig& container,
                         ContainerPlan& plan);

// Refuses a folder whose files would reach a disk.
[[nodiscard]] Result<void> check_secrets_tmpfs(const std::string& folder);

}  // namespace meseta
