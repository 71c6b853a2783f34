// `namespaces/pid` lets a container see and signal only its own processes. When the first of them
// ends, the kernel ends the others.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class PidNamespace final : public Isolator {
 public:
  // Refused: it cannot share what it asks for. The executor of a group has no namespaces, and
  // those of the agent would show its tasks more than they asked for.
  [[nodiscard]] static Result<void> check(const ContainerConfig& container);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
