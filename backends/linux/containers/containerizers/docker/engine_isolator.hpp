// EngineIsolator plans and measures containers of the Docker engine, which isolates them itself.
#pragma once

#include <optional>
#include <utility>

#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"

namespace meseta {

class EngineIsolator final : public Isolator {
 public:
  explicit EngineIsolator(DockerOptions options) : options_(std::move(options)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  // These two are for the private network. The engine makes the namespace of a container when it
  // starts that, so reconnect() connects it.
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const override;
  [[nodiscard]] std::optional<Limitation> limitation(const ContainerPlan& plan,
                                                     bool alarmed) const override;
  [[nodiscard]] std::optional<Limitation> inspect(const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  DockerOptions options_;
};

}  // namespace meseta
