#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"

#include <algorithm>

#include "engine/base/try.hpp"

namespace meseta::port_mapping {

namespace {

constexpr netlink::Handle kShaper = 0x1'0000;
constexpr netlink::Handle kRateClass = 0x1'0001;
constexpr netlink::Handle kQueue = 0x2'0000;

// Returns the bytes that are sent at `rate` in a tenth of a second, between `bytes_min` and 64 MiB.
// With a burst of this size, a kernel timer that fires up to 0.1 s late costs no bandwidth.
std::uint32_t bytes_per_100ms(std::int64_t rate, std::int64_t bytes_min) {
  constexpr std::int64_t kBytesMax = 64U << 20U;
  return static_cast<std::uint32_t>(std::clamp(rate / 10, bytes_min, kBytesMax));
}

}  // namespace

std::int64_t rate_of(const BandwidthLimit& limit, std::uint64_t cpus_milli) {
  if (limit.per_cpu == 0) return limit.per_container;
  const double rate = static_cast<double>(limit.per_cpu) * static_cast<double>(cpus_milli) / 1'000;
  const std::int64_t max = limit.max == 0 ? kRateMax : limit.max;
  if (rate >= static_cast<double>(max)) return max;
  return std::max({static_cast<std::int64_t>(rate), limit.min, kRateMin});
}

std::int64_t rate_per_cpu(std::int64_t link_speed, std::int64_t cpus_milli) {
  return std::clamp<std::int64_t>(link_speed * 1'000 / cpus_milli, 1, kRateMax);
}

Result<void> limit_bandwidth(netlink::Socket& socket, const netlink::Link& link, std::int64_t rate,
                             QueueKind queue) {
  constexpr std::int64_t kBurstBytesMin = 1'600;
  // The queue must hold several local packets, each of which can have 64 KiB.
  constexpr std::int64_t kQueueBytesMin = 256U << 10U;
  const bool limited = link.qdisc == "htb";
  if (rate == 0) return limited ? remove_qdisc(socket, link, netlink::kRoot) : Result<void>();
  if (!limited)
    TRY(set_qdisc(socket, link, {"htb", netlink::kRoot, kShaper, kRateClass - kShaper}));
  TRY(set_class(
      socket, link,
      {kRateClass, static_cast<std::uint64_t>(rate), bytes_per_100ms(rate, kBurstBytesMin)}));
  return set_qdisc(socket, link,
                   {.kind = queue == QueueKind::Fair ? "fq_codel" : "bfifo",
                    .parent = kRateClass,
                    .handle = kQueue,
                    .bytes_max = bytes_per_100ms(rate, kQueueBytesMin)});
}

Result<std::optional<NetworkUsage::Limit>> bandwidth_of(netlink::Socket& socket,
                                                        const netlink::Link& link) {
  const auto rate = find_class(socket, link, kRateClass);
  TRY(rate);
  if (!*rate) return std::nullopt;
  const auto shaper = find_qdisc(socket, link, netlink::kRoot);
  TRY(shaper);
  const auto queue = find_qdisc(socket, link, kRateClass);
  TRY(queue);
  if (!*shaper || !*queue) return std::nullopt;
  return NetworkUsage::Limit{**rate, **shaper, **queue};
}

}  // namespace meseta::port_mapping
