// ModuleContainerizer runs each container with a command that a containerizer module chooses. The
// command runs under a meseta-init.
//
// Because of meseta-init, output, kills, recovery and stopping with the agent work as for all other
// containers. The isolators of --isolation do not apply.
#pragma once

#include <memory>
#include <string>

#include "backends/linux/containers/containerizers/init_containerizer.hpp"
#include "backends/linux/containers/isolators/module_isolator.hpp"

namespace meseta {

class ModuleContainerizer final : public InitContainerizer {
 public:
  ModuleContainerizer(Reactor& reactor, const std::string& name, std::string init,
                      const std::shared_ptr<const ContainerizerModule>& plugin,
                      const Cgroups& cgroups);

  [[nodiscard]] Preparation prepare(const ContainerConfig& container) const override;
  void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) override;

 private:
  std::shared_ptr<const ContainerizerModule> module_;
  ModuleIsolator planner_;
};

}  // namespace meseta
