// PortMappingOptions are the options of the isolator `network/port_mapping`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/resources/ranges.hpp"

namespace meseta {

// BandwidthLimit limits a container's traffic in one direction. All rates are in bytes per second,
// and 0 means that the rate is not set.
struct BandwidthLimit {
  std::int64_t per_container = 0;
  std::int64_t per_cpu = 0;
  std::int64_t min = 0;  // `min` and `max` bound the rate that is computed from `per_cpu`.
  std::int64_t max = 0;
  bool automatic =
      false;  // If true, `per_cpu` is computed as the link's speed divided by the agent's CPUs.
};

struct PortMappingOptions {
  // The network interface whose address the containers share. If empty, it is the interface of the
  // default route.
  std::string link;
  // The agent's resources named `ports` and `ephemeral_ports`.
  std::vector<Range> ports;
  std::vector<Range> ephemeral_ports;
  std::uint32_t ephemeral_ports_per_container = 1'024;
  BandwidthLimit egress;
  BandwidthLimit ingress;
  std::int64_t cpus_milli = 0;  // The agent's CPUs, in thousandths.
  // The link's speed in bytes per second, from which automatic rates are computed. If 0, the speed
  // that the link reports is used.
  std::int64_t link_speed = 0;
  // If true, the traffic rates of each container are sampled every `rate_interval`, and the samples
  // are kept for `rate_window`.
  bool samples_rates = false;
  Duration rate_window = minutes(1);
  Duration rate_interval = seconds(1);
};

}  // namespace meseta
