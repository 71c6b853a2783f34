// `gpu/cdi` and `gpu/nvidia` let a container use the cards that it was allocated, and no others.
//
// The cgroup decides. So an executor can have the files of all cards from its start, and use those
// of its present tasks. It plans after `cgroups/devices`, whose rules it widens.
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
