// ModuleContainerizer runs containers by the command that a module chooses, under a meseta-init.
//
// So output, kills, recovery and the end with the agent are those of all containers. The isolators
// of --isolation do not apply.
#pragma once

#include <memory>
#include <string>

#include "backends/linux/containers/containerizers/init_containerizer.hpp"
#include "backends/linux/containers/isolators/module_isolator.hpp"

namespace meseta {

class ModuleContainerizer final : public InitContainerizer {
 public:
  ModuleContainerizer(Reactor& reactor, const std::string& name, std::string init,
                      const std::shared_ptr<const ContainerizerModule>& its,
                      const Cgroups& cgroups);

  [[nodiscard]] Preparation prepare(const ContainerConfig& container) const override;
  void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) override;

 private:
  std::shared_ptr<const ContainerizerModule> module_;
  ModuleIsolator planner_;
};

}  // namespace meseta
