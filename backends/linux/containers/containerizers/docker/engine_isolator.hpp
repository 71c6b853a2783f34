// EngineIsolator plans and measures Docker containers. The isolation itself is done by the Docker
// engine.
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
  // connect() and reconnect() add the container to the private network. The Docker engine creates a
  // container's network namespace only when it starts the container, so the namespace is connected
  // in reconnect(), which is called after the start.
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
