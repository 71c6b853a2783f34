// PortMappingOptions are the options of the isolator `network/port_mapping`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/resources/ranges.hpp"

namespace meseta {

// The limit of a container's traffic in one direction. Bytes per second; 0: not set.
struct BandwidthLimit {
  std::int64_t per_container = 0;
  std::int64_t per_cpu = 0;
  std::int64_t min = 0;  // Bounds of what `per_cpu` gives.
  std::int64_t max = 0;
};

struct PortMappingOptions {
  std::string link;  // Containers share its address. Empty: the link of the default route.
  // The agent's resources of these names.
  std::vector<Range> ports;
  std::vector<Range> ephemeral_ports;
  std::uint32_t ephemeral_ports_per_container = 1'024;
  BandwidthLimit egress;
  BandwidthLimit ingress;
};

}  // namespace meseta
