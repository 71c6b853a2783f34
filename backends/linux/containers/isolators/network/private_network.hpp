// `network/private` is the isolator that joins a container with the label meseta.private_address to
// the private network. The tasks of a group share one place there.
#pragma once

#include <array>
#include <memory>
#include <utility>

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

// The settings below /proc/sys/net that a container in the private network has before its own
// sysctls. As in Docker, an image then needs no capability for port 80 or for ping.
inline constexpr auto kPrivateNetworkSettings = std::to_array<std::pair<const char*, const char*>>(
    {{"ipv4/ip_unprivileged_port_start", "0"}, {"ipv4/ping_group_range", "0 2147483647"}});

// For both containerizers: the folder of the network and the hostname.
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
