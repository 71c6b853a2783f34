// ModuleIsolator adapts a module to the Isolator interface. It writes the module's ContainerSetup
// into the container's plan.
//
// The plan also records the module's name. The module is therefore called only for containers that
// it has prepared, even if the agent was restarted with different flags.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

// Returns the description of `container` that is passed to a module.
[[nodiscard]] NewContainer new_container(const ContainerConfig& container);

class ModuleIsolator final : public Isolator {
 public:
  ModuleIsolator(std::string name, std::shared_ptr<const IsolatorModule> isolator, Cgroups cgroups)
      : name_(std::move(name)),
        isolator_(isolator.get()),
        module_(std::move(isolator)),
        cgroups_(std::move(cgroups)) {}
  // Creates the isolator for a containerizer module. The containerizer calls add() instead of
  // prepare().
  ModuleIsolator(std::string name, std::shared_ptr<const ContainerizerModule> containerizer,
                 Cgroups cgroups)
      : name_(std::move(name)), module_(std::move(containerizer)), cgroups_(std::move(cgroups)) {}

  [[nodiscard]] Result<void> add(const ContainerSetup& setup, const ContainerConfig& container,
                                 ContainerPlan& plan) const;

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> create(const ContainerPlan& plan) const override;
  [[nodiscard]] std::optional<Limitation> inspect(const ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> clean_up(const ContainerPlan& plan) const override;

 private:
  [[nodiscard]] bool is_used_by(const ContainerPlan& plan) const;

  std::string name_;
  const IsolatorModule* isolator_ = nullptr;
  std::shared_ptr<const ContainerModule> module_;
  Cgroups cgroups_;
};

}  // namespace meseta
