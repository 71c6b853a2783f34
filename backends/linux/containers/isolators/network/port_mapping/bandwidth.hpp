// A bandwidth limit is a qdisc `htb` with one class, and a queue below it.
//
// It limits what a link sends. So a container's eth0 has its egress limit, and its veth has the
// ingress limit.
#pragma once

#include <cstdint>
#include <optional>

#include "backends/linux/containers/common/network_usage.hpp"
#include "backends/linux/containers/common/port_mapping_options.hpp"

namespace meseta::port_mapping {

inline constexpr std::int64_t kRateMin = 1'024;  // Bytes per second.
inline constexpr std::int64_t kRateMax = std::int64_t{100} << 30U;

// Bytes per second for a container; 0: no limit.
[[nodiscard]] std::int64_t rate_of(const BandwidthLimit& limit, std::uint64_t cpus_milli);

// Returns the rate per CPU with which all CPUs together fill the link. It is never 0, because that
// would mean no limit. `cpus_milli` must be positive.
[[nodiscard]] std::int64_t rate_per_cpu(std::int64_t link_speed, std::int64_t cpus_milli);

enum class QueueKind : std::uint8_t {
  Fair,  // `fq_codel`: a connection that fills the limit does not delay the others.
  Fifo,  // Every kernel has it.
};

// Sets, changes or removes (0) the limit. `link` must have been read after the last change.
[[nodiscard]] Result<void> limit_bandwidth(netlink::Socket& socket, const netlink::Link& link,
                                           std::int64_t rate, QueueKind queue);

[[nodiscard]] Result<std::optional<NetworkUsage::Limit>> bandwidth_of(netlink::Socket& socket,
                                                                      const netlink::Link& link);

}  // namespace meseta::port_mapping
