// `namespaces/ipc` gives a container its own message queues, semaphores, shared memory and
// `/dev/shm`.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class IpcNamespace final : public Isolator {
 public:
  // As PidNamespace::check().
  [[nodiscard]] static Result<void> check(const ContainerConfig& container);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
