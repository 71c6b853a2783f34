// PortMappingOptions are the options of the isolator `network/port_mapping`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/resources/ranges.hpp"

namespace meseta {

// The limit of a container's traffic in one direction. Bytes per second; 0: not set.
struct BandwidthLimit {
  std::int64_t per_container = 0;
  std::int64_t per_cpu = 0;
  std::int64_t min = 0;  // Bounds of what `per_cpu` gives.
  std::int64_t max = 0;
  bool automatic =
      false;  // True if `per_cpu` is to be the link's speed divided by the agent's CPUs.
};

struct PortMappingOptions {
  std::string link;  // Containers share its address. Empty: the link of the default route.
  // The agent's resources of these names.
  std::vector<Range> ports;
  std::vector<Range> ephemeral_ports;
  std::uint32_t ephemeral_ports_per_container = 1'024;
  BandwidthLimit egress;
  BandwidthLimit ingress;
  std::int64_t cpus_milli = 0;  // The agent's CPUs, in thousandths.
  std::int64_t link_speed = 0;  // Bytes per second for automatic rates. With 0 the link is asked.
  // If this is true, the rates of each container are sampled at the interval and kept for the
  // window.
  bool samples_rates = false;
  Duration rate_window = minutes(1);
  Duration rate_interval = seconds(1);
};

}  // namespace meseta
