// The requirements of port mapping are what an agent checks before it changes the host's network.
#pragma once

#include "backends/linux/containers/common/port_mapping_options.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"

namespace meseta::port_mapping {

// No port may be used both by the host and by containers, or for two purposes.
[[nodiscard]] Result<void> check_ports(const PortMappingOptions& options);

// Computes each rate per CPU that is automatic. Refuses if the CPUs or the speed are unknown.
[[nodiscard]] Result<void> set_automatic_rates(PortMappingOptions& options);

// The window of the rate statistics must hold more than one sample, and not too many.
[[nodiscard]] Result<void> check_rate_sampling(const PortMappingOptions& options);

// The limits must not contradict each other, or exceed the speed of the link.
[[nodiscard]] Result<void> check_rates(const PortMappingOptions& options,
                                       const netlink::Link& link);

// Tries what the options need of the kernel, in a temporary namespace. Returns its best queue.
[[nodiscard]] Result<QueueKind> check_kernel(const PortMappingOptions& options);

}  // namespace meseta::port_mapping
