// The isolator `network/cni` connects a container to the networks that its task names, using
// plugins of the Container Network Interface (CNI). It does not affect containers that name no
// network.
//
// For each container, it reads the networks' configuration files and copies them into the
// container's plan. All later steps use only that copy (cni_networks.hpp).
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

class Cni final : public Isolator {
 public:
  // Creates the isolator. Fails if a configuration file is invalid or names a plugin that is
  // missing.
  [[nodiscard]] static Result<std::unique_ptr<const Isolator>> make(CniOptions options);
  explicit Cni(CniOptions options) : options_(std::move(options)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const override;
  // Runs CHECK once on the container's networks if they were connected before the agent restarted.
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const override;

 private:
  CniOptions options_;
  // A random id of this agent process. It changes with every restart of the agent.
  std::string process_ = new_secret();
};

}  // namespace meseta
