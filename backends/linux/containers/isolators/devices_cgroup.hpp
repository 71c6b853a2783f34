// The isolator `cgroups/devices` lets a container use and create only harmless devices: null, zero,
// full, random, urandom, tty, console and terminals.
//
// Mesos lets a container create any device node, because the container cannot use it. Meseta
// forbids that, because other processes on the host could use a device node in the container's
// sandbox.
#pragma once

#include <utility>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class DevicesCgroup final : public Isolator {
 public:
  explicit DevicesCgroup(Cgroups::Controller controller) : controller_(std::move(controller)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

 private:
  Cgroups::Controller controller_;
};

}  // namespace meseta
