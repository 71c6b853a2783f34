// The isolator `namespaces/pid` lets a container see and signal only its own processes. When the
// container's first process ends, the kernel kills the others.
//
// The tasks of an executor that set `share_pid_namespace` share one namespace, which is separate
// from the agent's namespace. See init/shared_pids.hpp.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class PidNamespace final : public Isolator {
 public:
  // Plans the container's own namespace, or the namespace that it shares with other tasks
  // of its executor. Returns false if the container stays in the namespace of the agent.
  static bool plan_namespace(const ContainerConfig& container, ContainerPlan& plan);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
