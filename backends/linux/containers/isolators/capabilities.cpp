#include "backends/linux/containers/isolators/capabilities.hpp"

namespace meseta {

Result<void> CapabilitySets::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const api::Container& wants = container.spec;
  plan.capabilities = wants.capabilities ? wants.capabilities : effective_;
  plan.bounding = wants.bounding ? wants.bounding : bounding_;
  // A task that sets only a bounding set keeps the default capabilities that are within that set.
  if (!wants.capabilities && plan.capabilities && wants.bounding)
    *plan.capabilities &= *wants.bounding;
  // By default a task can never get more capabilities than it begins with.
  if (plan.capabilities && !plan.bounding) plan.bounding = plan.capabilities;
  if (plan.capabilities && (*plan.capabilities & ~*plan.bounding) != 0) {
    return refuse(
        "effective_capabilities: expected only capabilities that are also in " +
        std::string(wants.bounding ? "bounding_capabilities" : "--bounding-capabilities"));
  }
  if (bounding_ && (plan.bounding.value_or(~std::uint64_t{0}) & ~*bounding_) != 0) {
    return refuse(
        "bounding_capabilities: the agent does not allow all of these capabilities; see "
        "--bounding-capabilities");
  }
  return {};
}

}  // namespace meseta
