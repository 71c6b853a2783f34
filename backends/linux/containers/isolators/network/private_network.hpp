// The isolator `network/private` connects a container that has the label meseta.private_address to
// the private network. The tasks of a task group share one network namespace and address.
#pragma once

#include <array>
#include <memory>
#include <utility>

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

// The settings below /proc/sys/net that a container in the private network starts with, before its
// own sysctls are applied. As in Docker, they let a program listen on port 80 and use ping without
// any capability.
inline constexpr auto kPrivateNetworkSettings = std::to_array<std::pair<const char*, const char*>>(
    {{"ipv4/ip_unprivileged_port_start", "0"}, {"ipv4/ping_group_range", "0 2147483647"}});

// Plans the container's private address, network folder, name resolution and hostname. Both the
// Mesos and the Docker containerizer use it.
[[nodiscard]] Result<void> plan_private_network(const ContainerConfig& container,
                                                ContainerPlan& plan);

class PrivateNetwork final : public Isolator {
 public:
  explicit PrivateNetwork(std::shared_ptr<AgentNetwork> network) : network_(std::move(network)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const override;

 private:
  std::shared_ptr<AgentNetwork> network_;
};

}  // namespace meseta
