// PortMapping is the isolator `network/port_mapping`. Each container gets its own network
// namespace, but uses the host's IP address. A packet's destination port decides which container
// receives it.
//
// This allows traffic to be measured and limited for each container, without any change to the
// tasks.
#pragma once

#include <memory>

#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/ephemeral_ports.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/rate_history.hpp"
#include "backends/linux/containers/isolators/sampler.hpp"

namespace meseta::port_mapping {

class PortMapping final : public Isolator {
 public:
  // Checks the requirements, and then prepares the host's network.
  [[nodiscard]] static Result<std::unique_ptr<const Isolator>> make(
      const PortMappingOptions& options);

  // Plans the container's network, unless another isolator has already planned a network for it.
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const override;
  // Updates a running container to the ports in its plan and to this agent's bandwidth limits.
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const override;
  [[nodiscard]] std::shared_ptr<const void> start_sampling(
      const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;
  // Removes the filters and the veth of the network in `folder`. Does nothing if another isolator
  // created that network.
  [[nodiscard]] static Result<void> disconnect(const NetworkFolder& folder);

 private:
  PortMapping(const PortMappingOptions& options, HostNetwork host, QueueKind queue);

  [[nodiscard]] Result<void> check_managed(const Ranges& ports) const;
  [[nodiscard]] Result<void> apply(const ContainerPlan::Network& network, netlink::Socket& socket,
                                   PortSwitch& ports, const PortSwitch::Container& container) const;

  const PortMappingOptions options_;
  const HostNetwork host_;
  const QueueKind queue_;
  mutable EphemeralPorts ephemeral_;
  // The rate history of each container, by the name of its veth. It is null unless the options
  // enable rate statistics.
  std::unique_ptr<Sampler<RateHistory>> rates_;
};

}  // namespace meseta::port_mapping
