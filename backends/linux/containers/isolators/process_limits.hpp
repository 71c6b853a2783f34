// `posix/rlimits` sets the limits of setrlimit(2) that a task asks for.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class ProcessLimits final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
