// The isolator `posix/rlimits` applies the setrlimit(2) limits that a task requests.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class ProcessLimits final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
