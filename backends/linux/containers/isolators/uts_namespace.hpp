// The isolator `namespaces/uts` gives a container that uses the host's network the hostname that it
// requests.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class UtsNamespace final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

// Plans a UTS namespace with the hostname that the container requests, or with the container's id
// if it requests none. Fails if the hostname is invalid.
[[nodiscard]] Result<void> plan_hostname(const ContainerConfig& container, ContainerPlan& plan);

}  // namespace meseta
