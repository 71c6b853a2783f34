// The isolator `cgroups/cpu` divides CPU time among containers in proportion to their `cpus`. With
// --cgroups-enable-cfs, no container gets more than its `cpus`, even if CPUs are idle.
//
// The numbers are the same as in Mesos. A container gets 1024 shares per CPU and at least 2 shares,
// and a quota of at least 1 ms in each period of 100 ms. Cgroups version 2 has weights from 1 to
// 10,000 instead of shares, which are converted as the kernel's documentation describes.
#pragma once

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class CpuCgroup final : public Isolator {
 public:
  // `accounts` is the controller that measures CPU time. It differs from `controller` only with
  // cgroups version 1. `quota` enables the hard limit.
  CpuCgroup(Cgroups::Controller controller, Cgroups::Controller accounts, bool quota)
      : controller_(std::move(controller)), accounting_(std::move(accounts)), quota_(quota) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void resize(const ContainerPlan& plan, const ContainerConfig& container) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  using Settings = decltype(ContainerPlan::Cgroup::settings);
  [[nodiscard]] Settings settings_of(const ContainerConfig& container) const;

  Cgroups::Controller controller_;
  Cgroups::Controller accounting_;
  bool quota_;
};

}  // namespace meseta
