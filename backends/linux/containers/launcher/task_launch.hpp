// TaskLaunch prepares a task's container: it creates the sandbox, chooses the containerizer, and
// creates the TaskFolder.
//
// This work blocks on disk I/O, so it runs in the background. Any thread may do it, because a
// TaskLaunch shares no data with the engine.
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
  SandboxLocation place;
  std::string task;  // The name of the task.
  std::string user;  // The name of the user that the task runs as. See owner_of().
  std::string
      framework;  // The description of the task's framework, which write_framework_file() stores.
  std::shared_ptr<const Containerizers> containerizers;
  // The launch, without the fields that are known only once the sandbox exists.
  ContainerLaunch launch;
  // Issues the authentication token for a custom executor. It is nullopt for a task with a command.
  std::optional<ExecutorTokens> tokens;
  api::fields::UnmetFields fields;
  // The view of the secret store that the task's executor has. It is null if the task has no
  // executor or the agent has no secret store.
  std::shared_ptr<ExecutorSecrets> secrets;
  // True if the task is an instance of a service and has a limit on memory, CPUs or processes.
  bool is_instance = false;

  // Returns a warning for each thing that the container asks for and that `chosen` ignores. The
  // limits of a service instance get no warning, because the service's scheduler reports an
  // unenforced limit itself, and also notices when that changes.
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
