#include "backends/linux/containers/isolators/module_isolator.hpp"

#include <sched.h>
#include <unistd.h>

#include <algorithm>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/variables.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

ContainerPlace place_in(const ContainerPlan& plan) {
  return {.id = container_name(plan.module_sandbox), .sandbox = plan.module_sandbox};
}

}  // namespace

NewContainer new_container(const ContainerConfig& container) {
  NewContainer shown{.place = {.id = container.id, .sandbox = container.sandbox},
                     .uid = container.owner ? container.owner->uid : geteuid(),
                     .cpus_milli = container.cpus_milli,
                     .mem_bytes = container.mem_bytes,
                     .disk_bytes = container.disk_bytes,
                     .image = container.spec.image,
                     .command = container.command,
                     .by_image = container.uses_image_program,
                     .environment = split_variables(container.variables)};
  for (const auto& [name, value] : container.labels) shown.labels.push_back({name, value});
  for (const api::Container::Volume& volume : container.spec.volumes) {
    if (volume.from != api::Container::Volume::From::Host) continue;
    shown.volumes.push_back({volume.path, volume.target, volume.read_only});
  }
  return shown;
}

Result<void> ModuleIsolator::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (isolator_ == nullptr) return {};
  const auto setup = isolator_->prepare(new_container(container));
  TRY(setup);
  return add(*setup, container, plan);
}

Result<void> ModuleIsolator::add(const ContainerSetup& setup, const ContainerConfig& container,
                                 ContainerPlan& plan) const {
  const bool of_root = !setup.mounts.empty() || !setup.cgroups.empty() || !setup.hostname.empty();
  if (of_root && geteuid() != 0) {
    return refuse(
        "the module sets mounts, cgroups or a hostname, which requires an agent that runs as root");
  }
  plan.modules.push_back(name_);
  plan.module_sandbox = container.sandbox;
  for (std::string& each : joined_variables(setup.environment))
    plan.variables.push_back(std::move(each));
  for (const ContainerSetup::Limit& limit : setup.limits) {
    plan.limits.push_back({limit.resource, limit.soft, limit.hard});
  }
  for (const ContainerMount& mount : setup.mounts) {
    using From = ContainerPlan::Mount::Kind;
    plan.namespaces |= CLONE_NEWNS;
    plan.mounts.push_back({.kind = mount.source.empty() ? From::Memory : From::Host,
                           .read_only = mount.read_only,
                           .source = mount.source,
                           .target = mount.target});
  }
  for (const ContainerSetup::CgroupSetting& setting : setup.cgroups) {
    const auto controller = cgroups_.enable(setting.controller);
    TRY(controller);
    cgroup_in(*controller, container.id, plan).settings.emplace_back(setting.file, setting.value);
  }
  if (!setup.hostname.empty()) {
    plan.namespaces |= CLONE_NEWUTS;
    plan.hostname = setup.hostname;
  }
  if (setup.no_new_privileges) plan.no_new_privileges = true;
  const auto interval = static_cast<std::uint64_t>(setup.inspect_interval / milliseconds(1));
  if (interval > 0 && (plan.inspection_ms == 0 || interval < plan.inspection_ms)) {
    plan.inspection_ms = interval;
  }
  return {};
}

bool ModuleIsolator::is_used_by(const ContainerPlan& plan) const {
  return std::find(plan.modules.begin(), plan.modules.end(), name_) != plan.modules.end();
}

Result<void> ModuleIsolator::create(const ContainerPlan& plan) const {
  return is_used_by(plan) ? module_->create(place_in(plan)) : Result<void>();
}

// If the module's inspection itself fails, the container keeps running.
std::optional<Limitation> ModuleIsolator::inspect(const ContainerPlan& plan) const {
  if (!is_used_by(plan)) return std::nullopt;
  const auto why = module_->inspect(place_in(plan)).value_or(std::nullopt);
  if (!why) return std::nullopt;
  return Limitation{.message = name_ + ": " + *why};
}

Result<void> ModuleIsolator::clean_up(const ContainerPlan& plan) const {
  return module_->clean_up(place_in(plan));
}

}  // namespace meseta
