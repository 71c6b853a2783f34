#include "backends/linux/containers/containerizers/module_containerizer.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/restrictions.hpp"

namespace meseta {

namespace {

struct ModuleLaunch {
  ContainerPlan plan;
  std::vector<std::string> command;
};

// Returns the name of a feature that the task asks for but that is not passed to modules, or null
// if there is none. A module would silently run the task without that feature.
const char* unsupported_feature(const ContainerConfig& container) {
  const api::Container& wants = container.spec;
  const auto is_other = [](const api::Container::Volume& volume) {
    return volume.from != api::Container::Volume::From::Host;
  };
  if (wants.type == api::Container::Type::Docker) return "Docker containers";
  if (container.has_secrets) return "secrets";
  if (!container.volume_mounts.empty()) return "persistent volumes";
  if (std::any_of(wants.volumes.begin(), wants.volumes.end(), is_other)) {
    return "volumes other than host paths";
  }
  if (!container.shared_sandbox.empty()) return "a shared sandbox";
  if (!wants.networks.empty()) return "networks";
  if (!wants.limits.empty()) return "limits";
  if (wants.capabilities || wants.bounding) return "capabilities";
  if (has_restrictions(wants) || wants.processes_max != 0) return "a service's restrictions";
  if (!wants.seccomp.empty()) return "seccomp profiles";
  // A check command would run on the host, outside the container that the module's command creates.
  if (container.checks_by_command) return "command checks";
  return nullptr;
}

}  // namespace

ModuleContainerizer::ModuleContainerizer(Reactor& reactor, const std::string& name,
                                         std::string init,
                                         const std::shared_ptr<const ContainerizerModule>& plugin,
                                         const Cgroups& cgroups)
    : InitContainerizer(
          reactor, name, std::move(init),
          Isolation::of(name, std::make_unique<ModuleIsolator>(name, plugin, cgroups))),
      module_(plugin),
      planner_(name, plugin, cgroups) {}

Preparation ModuleContainerizer::prepare(const ContainerConfig& container) const {
  using Answer = Preparation::Answer;
  if (const char* const wish = unsupported_feature(container)) {
    return {.answer = Answer::Unsupported,
            .reason = std::string("a module cannot provide ") + wish};
  }
  auto launch = module_->prepare(new_container(container));
  if (!launch) return {.answer = Answer::Refused, .reason = launch.error().message};
  if (!launch->has_value())
    return {.answer = Answer::Unsupported, .reason = "the module declined this task"};
  ModuleLaunch planned{.command = std::move((*launch)->command)};
  if (auto added = planner_.add((*launch)->setup, container, planned.plan); !added) {
    return {.answer = Answer::Refused, .reason = added.error().message};
  }
  return {.plan = std::move(planned)};
}

void ModuleContainerizer::launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) {
  auto planned = std::any_cast<ModuleLaunch>(std::move(plan));
  launch.command.argv = std::move(planned.command);
  launch.command.program.clear();
  // The task's variables are not passed, because LD_PRELOAD would let the task take over the
  // module's command.
  launch.command.environment.clear();
  InitContainerizer::launch(std::move(launch), std::move(planned.plan), std::move(callbacks));
}

}  // namespace meseta
