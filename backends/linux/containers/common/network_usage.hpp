// NetworkUsage is the traffic of a container that has its own network, as the container sees it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/netlink/queueing.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/ranges.hpp"

namespace meseta {

struct NetworkUsage {
  // Limit holds the traffic control state of a bandwidth limit in one direction.
  struct Limit {
    netlink::HtbClass rate;
    netlink::QdiscState shaper;
    netlink::QdiscState queue;
  };
  // The SNMP counters of a protocol, with the kernel's names.
  struct Protocol {
    std::string name;  // The name of the protocol: `ip`, `icmp`, `tcp` or `udp`.
    std::vector<std::pair<std::string, std::int64_t>> counters;
  };
  // Rates is the distribution of the recently sampled traffic rates. The figures are named as in
  // Mesos' RateStatistics.
  struct Rates {
    using Figures = std::vector<std::pair<const char*, std::uint64_t>>;
    Duration window{};
    Duration interval{};
    // The figures for each kind of rate. The list is empty until the first sample is taken.
    std::vector<std::pair<const char*, Figures>> series;
  };
  static constexpr std::array<unsigned, 4> kPercentiles{50, 90, 95, 99};

  // The traffic counters, summed over all network interfaces except loopback.
  netlink::Link::Counters received;
  netlink::Link::Counters sent;
  std::uint64_t tcp_active = 0;
  std::uint64_t tcp_time_wait = 0;
  // The round-trip times of the established TCP connections in microseconds, one value for each of
  // kPercentiles. It is nullopt if there is no connection.
  std::optional<std::array<std::uint32_t, kPercentiles.size()>> round_trip_us;
  std::vector<Protocol> protocols;
  // The ephemeral ports and the bandwidth limits are set only with the isolator
  // `network/port_mapping`.
  std::optional<Range> ephemeral_ports;
  std::optional<Limit> egress;
  std::optional<Limit> ingress;
  bool shared = false;  // True if other tasks of the task's group share this network.
  // The recent traffic rates, or nullopt if the agent does not sample rates.
  std::optional<Rates> rates;
};

}  // namespace meseta
