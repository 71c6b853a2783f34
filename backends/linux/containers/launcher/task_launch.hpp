// TaskLaunch prepares a task's container: its sandbox, its containerizer and its folder.
//
// That takes as long as the disk does, so any thread may do it: nothing here is the engine's.
#pragma once

#include <any>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/containers/common/container_steps.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/containerizers/containerizers.hpp"
#include "backends/linux/containers/volumes/named/named_volumes.hpp"
#include "backends/linux/io/net/executor_tokens.hpp"

namespace meseta {

class ExecutorSecrets;

struct TaskLaunch {
  SandboxPlace place;
  std::string task;       // Its name.
  std::string user;       // To run as: see owner_of().
  std::string framework;  // Its description: see keep_framework().
  std::shared_ptr<const Containerizers> containerizers;
  ContainerLaunch launch;                // Without what is only known when there is a sandbox.
  std::optional<ExecutorTokens> tokens;  // To give an executor its token; none: it is a command.
  api::fields::UnmetFields fields;
  std::shared_ptr<ExecutorSecrets> secrets;  // Null: no executor, or no store of secrets.
  bool is_instance = false;  // True if the task is an instance of a service with a limit.

  // Returns what `chosen` ignores of the container. The scheduler of a service reports a memory
  // limit that is not enforced itself, and also knows when that changes.
  [[nodiscard]] std::vector<std::string> warnings(const Containerizer& chosen,
                                                  const ContainerConfig& container) const;

  struct Ready {
    ContainerLaunch launch;
    Containerizer* containerizer = nullptr;
    std::any plan;
    NamedVolumes named;
    std::vector<std::string> warnings;
  };
  [[nodiscard]] Result<Ready> prepare(ContainerSteps& steps) const;

 private:
  [[nodiscard]] Result<Ready> prepare_in(const std::string& sandbox, ContainerLaunch ready) const;
};

}  // namespace meseta
