// The isolator `linux/nnp` keeps a task from gaining privileges by running a program, such as a
// setuid program.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class NoNewPrivileges final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
