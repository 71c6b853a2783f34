// `linux/capabilities` gives a task the capabilities that it asks for, also if its user is not
// root, and limits those that it can ever get.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class CapabilitySets final : public Isolator {
 public:
  // For tasks that ask for none; nullopt: the capabilities of their user.
  CapabilitySets(std::optional<std::uint64_t> effective, std::optional<std::uint64_t> bounding)
      : effective_(effective), bounding_(bounding) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

 private:
  std::optional<std::uint64_t> effective_;
  std::optional<std::uint64_t> bounding_;
};

}  // namespace meseta
