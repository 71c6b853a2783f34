// `namespaces/uts` gives a container in the host's network the hostname that it asks for.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class UtsNamespace final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

// The hostname that the container asks for, or else its id. Refused: invalid hostname.
[[nodiscard]] Result<void> plan_hostname(const ContainerConfig& container, ContainerPlan& plan);

}  // namespace meseta
