// PortMapping is the isolator `network/port_mapping`: each container has a network namespace of its
// own, but the address of the host. The port of a packet decides which of them gets it.
//
// So traffic can be counted and limited for each container, and tasks need no change.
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

  // Leaves a container alone for which another isolator has planned a network.
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const override;
  // Gives the container the ports of its plan, and the limits of this agent.
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const override;
  [[nodiscard]] std::shared_ptr<const void> count(const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;
  // Does nothing if the network was made by another isolator.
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
  // The keys are the names of the veths. It is null unless the options ask for rate statistics.
  std::unique_ptr<Sampler<RateHistory>> rates_;
};

}  // namespace meseta::port_mapping
