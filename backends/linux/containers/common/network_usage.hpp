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
  // A limit of the bandwidth.
  struct Limit {
    netlink::HtbClass rate;
    netlink::QdiscState shaper;
    netlink::QdiscState queue;
  };
  // The SNMP counters of a protocol, with the kernel's names.
  struct Protocol {
    std::string name;  // `ip`, `icmp`, `tcp` or `udp`.
    std::vector<std::pair<std::string, std::int64_t>> counters;
  };
  // The distribution of the recent rates, with the names of Mesos' RateStatistics.
  struct Rates {
    using Figures = std::vector<std::pair<const char*, std::uint64_t>>;
    Duration window{};
    Duration interval{};
    std::vector<std::pair<const char*, Figures>> series;  // Empty until there is a sample.
  };
  static constexpr std::array<unsigned, 4> kPercentiles{50, 90, 95, 99};

  // Sums over all links but loopback.
  netlink::Link::Counters received;
  netlink::Link::Counters sent;
  std::uint64_t tcp_active = 0;
  std::uint64_t tcp_time_wait = 0;
  // Over the established connections, for each of kPercentiles. None: there is no connection.
  std::optional<std::array<std::uint32_t, kPercentiles.size()>> round_trip_us;
  std::vector<Protocol> protocols;
  // With port mapping only.
  std::optional<Range> ephemeral_ports;
  std::optional<Limit> egress;
  std::optional<Limit> ingress;
  bool shared = false;         // Other tasks of its group have the same network.
  std::optional<Rates> rates;  // Empty unless the agent samples rates.
};

}  // namespace meseta
