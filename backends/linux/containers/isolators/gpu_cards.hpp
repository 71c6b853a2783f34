// The isolators `gpu/cdi` and `gpu/nvidia` let a container use the GPU cards that were allocated to
// it, and no others.
//
// The devices cgroup controls the access. An executor can therefore get the device files of all
// cards when it starts, and use only the cards of its current tasks. This isolator must plan after
// `cgroups/devices`, because it adds to that isolator's rules.
#pragma once

#include <memory>
#include <utility>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class GpuCards final : public Isolator {
 public:
  GpuCards(Cgroups::Controller controller, std::shared_ptr<const Gpus> gpus)
      : controller_(std::move(controller)), gpus_(std::move(gpus)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

 private:
  Cgroups::Controller controller_;
  std::shared_ptr<const Gpus> gpus_;
};

}  // namespace meseta
