#include "backends/linux/containers/isolators/devices_cgroup.hpp"

#include "backends/linux/containers/devices/device_rules.hpp"

namespace meseta {

Result<void> DevicesCgroup::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  plan_device_rules({.denies_others = true}, controller_.version,
                    cgroup_in(controller_, container.id, plan));
  return {};
}

}  // namespace meseta
