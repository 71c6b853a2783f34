// The isolator `linux/capabilities` gives a task the capabilities that it requests, even if its
// user is not root. It also limits which capabilities the task can ever gain.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class CapabilitySets final : public Isolator {
 public:
  // `effective` and `bounding` are the defaults for tasks that request no capabilities. With
  // nullopt, such a task has the normal capabilities of its user. `bounding` is also the most that
  // any task may request.
  CapabilitySets(std::optional<std::uint64_t> effective, std::optional<std::uint64_t> bounding)
      : effective_(effective), bounding_(bounding) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

 private:
  std::optional<std::uint64_t> effective_;
  std::optional<std::uint64_t> bounding_;
};

}  // namespace meseta
