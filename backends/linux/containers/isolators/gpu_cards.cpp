#include "backends/linux/containers/isolators/gpu_cards.hpp"

#include "backends/linux/containers/devices/device_rules.hpp"
#include "backends/linux/containers/devices/gpus.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<void> GpuCards::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  using Reach = Gpus::Reach;
  auto devices = gpus_->plan(container, container.is_executor ? Reach::AllCards : Reach::Allocated);
  // If not all cards can be planned, plan only the allocated cards. An executor must not fail
  // because of cards that it may never need.
  if (container.is_executor && (!devices || !devices->edits.engine_only_edits.empty())) {
    devices = gpus_->plan(container, Reach::Allocated);
  }
  TRY(devices);
  const DeviceEdits& edits = devices->edits;
  if (!edits.engine_only_edits.empty()) {
    return refuse(edits.engine_only_edits.front() +
                  " cannot be applied; it needs a Docker engine with CDI");
  }
  ContainerPlan::Cgroup& cgroup = cgroup_in(controller_, container.id, plan);
  devices->rules.denies_others = has_device_rules(cgroup);
  const DeviceRules rules = rules_with(*devices, container.cards);
  plan_device_rules(rules, controller_.version, cgroup);
  if (devices->cards.empty() && !container.is_executor) return {};
  plan.variables.insert(plan.variables.end(), edits.variables.begin(), edits.variables.end());
  plan.device_groups = edits.groups;
  devices->cgroup = cgroup.folder;
  devices->cgroup_version = static_cast<std::uint32_t>(controller_.version);
  plan.devices = to_text(*std::move(devices));
  return {};
}

}  // namespace meseta
