// `cgroups/cpu` shares processors in proportion to the `cpus` of containers. With
// --cgroups-enable-cfs no container gets more than its `cpus`, even if processors are idle.
//
// The figures are those of Mesos: 1024 shares a processor, at least 2; a quota of at least 1 ms in
// each period of 100 ms. Version 2 has weights from 1 to 10,000 instead of shares, converted as in
// the kernel's documentation.
#pragma once

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class CpuCgroup final : public Isolator {
 public:
  // `accounts`: the controller that counts time: the same one, except with version 1.
  CpuCgroup(Cgroups::Controller controller, Cgroups::Controller accounts, bool quota)
      : controller_(std::move(controller)), accounts_(std::move(accounts)), quota_(quota) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void resize(const ContainerPlan& plan, const ContainerConfig& container) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  using Settings = decltype(ContainerPlan::Cgroup::settings);
  [[nodiscard]] Settings settings_of(const ContainerConfig& container) const;

  Cgroups::Controller controller_;
  Cgroups::Controller accounts_;
  bool quota_;
};

}  // namespace meseta
