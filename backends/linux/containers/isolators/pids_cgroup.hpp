// The isolator `cgroups/pids` limits the number of processes and threads in a container.
#pragma once

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class PidsCgroup final : public Isolator {
 public:
  PidsCgroup(Cgroups::Controller controller, std::uint32_t pids_max)
      : controller_(std::move(controller)), pids_max_(pids_max) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  Cgroups::Controller controller_;
  std::uint32_t pids_max_;
};

}  // namespace meseta
