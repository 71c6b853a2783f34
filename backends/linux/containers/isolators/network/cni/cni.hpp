// `network/cni` is the isolator that joins a container to the networks that its task names, by
// plugins of the Container Network Interface. It leaves other containers as they are.
//
// It reads the networks' files for each container and copies them into the plan. All later steps
// use only that copy (cni_networks.hpp).
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

class Cni final : public Isolator {
 public:
  // Refused: a file is invalid, or its plugin is missing.
  [[nodiscard]] static Result<std::unique_ptr<const Isolator>> make(CniOptions options);
  explicit Cni(CniOptions options) : options_(std::move(options)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const override;
  // Checks the networks once, if an earlier process has connected them.
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const override;

 private:
  CniOptions options_;
  std::string process_ = new_secret();  // Differs in each process of the agent.
};

}  // namespace meseta
