// These functions check the requirements of port mapping. An agent calls them before it changes the
// host's network.
#pragma once

#include "backends/linux/containers/common/port_mapping_options.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"

namespace meseta::port_mapping {

// Checks the agent's `ports` and `ephemeral_ports`. They must not overlap each other or the ports
// that the host uses for its own outgoing connections.
[[nodiscard]] Result<void> check_ports(const PortMappingOptions& options);

// Computes the egress and ingress rates per CPU that are set to `auto`. Fails if the number of CPUs
// or the speed of the link is unknown.
[[nodiscard]] Result<void> set_automatic_rates(PortMappingOptions& options);

// Checks that the window of the rate statistics holds more than one sample, and at most
// kRateSamplesMax samples.
[[nodiscard]] Result<void> check_rate_sampling(const PortMappingOptions& options);

// Checks that the bandwidth limits neither contradict each other nor exceed the speed of `link`.
[[nodiscard]] Result<void> check_rates(const PortMappingOptions& options,
                                       const netlink::Link& link);

// Tests the kernel features that `options` need, in a temporary network namespace. Returns the best
// kind of queue that the kernel supports.
[[nodiscard]] Result<QueueKind> check_kernel(const PortMappingOptions& options);

}  // namespace meseta::port_mapping
