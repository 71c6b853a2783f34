// These functions limit the bandwidth of a link. A limit is an `htb` qdisc with one class, and a
// queue below that class.
//
// A qdisc limits only what a link sends. A container's egress limit is therefore set on its eth0,
// and its ingress limit on the host's end of its veth pair.
#pragma once

#include <cstdint>
#include <optional>

#include "backends/linux/containers/common/network_usage.hpp"
#include "backends/linux/containers/common/port_mapping_options.hpp"

namespace meseta::port_mapping {

// The lowest and the highest allowed limit, in bytes per second.
inline constexpr std::int64_t kRateMin = 1'024;
inline constexpr std::int64_t kRateMax = std::int64_t{100} << 30U;

// Returns the limit in bytes per second for a container with `cpus_milli` thousandths of a CPU. 0
// means no limit.
[[nodiscard]] std::int64_t rate_of(const BandwidthLimit& limit, std::uint64_t cpus_milli);

// Returns the rate per CPU with which all CPUs together fill the link. It is never 0, because that
// would mean no limit. `cpus_milli` must be positive.
[[nodiscard]] std::int64_t rate_per_cpu(std::int64_t link_speed, std::int64_t cpus_milli);

enum class QueueKind : std::uint8_t {
  // `fq_codel`, with which a connection that uses up the limit does not delay other connections.
  Fair,
  Fifo,  // `bfifo`, which every kernel has.
};

// Sets or changes the limit of `link` to `rate` bytes per second, or removes the limit if `rate` is
// 0. `link` must have been read from the kernel after the last change of its limit.
[[nodiscard]] Result<void> limit_bandwidth(netlink::Socket& socket, const netlink::Link& link,
                                           std::int64_t rate, QueueKind queue);

[[nodiscard]] Result<std::optional<NetworkUsage::Limit>> bandwidth_of(netlink::Socket& socket,
                                                                      const netlink::Link& link);

}  // namespace meseta::port_mapping
