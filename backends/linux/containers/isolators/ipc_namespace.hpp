// The isolator `namespaces/ipc` gives a container its own message queues, semaphores, shared memory
// and `/dev/shm`.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class IpcNamespace final : public Isolator {
 public:
  // Fails if the container asks to share an IPC namespace in an unsupported way: within a task
  // group, or together with its own `shm_size`.
  [[nodiscard]] static Result<void> check(const ContainerConfig& container);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
