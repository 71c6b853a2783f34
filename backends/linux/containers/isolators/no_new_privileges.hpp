// `linux/nnp` keeps a task from getting more privileges by a program, such as one that is set-uid.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class NoNewPrivileges final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
