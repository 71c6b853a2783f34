// The options of the isolator `network/port_mapping`, with the names of Mesos.
#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/filter_layout.hpp"
#include "cli/linux/options/option_flags.hpp"

namespace meseta::cli {

namespace {

std::string& public_link(Daemon::Options& o) { return o.containers.port_mapping.link; }
std::uint32_t& ephemeral_block(Daemon::Options& o) {
  return o.containers.port_mapping.ephemeral_ports_per_container;
}
template <BandwidthLimit PortMappingOptions::*Way, std::int64_t BandwidthLimit::*Part>
std::int64_t& rate_part(Daemon::Options& o) {
  return o.containers.port_mapping.*Way.*Part;
}

template <BandwidthLimit PortMappingOptions::*Way>
OptionFlags rate_flags(const std::string& way, const std::string& verb) {
  constexpr Range kRates{0, port_mapping::kRateMax};
  const std::string per_cpu = way + "-rate-per-cpu";
  const std::string bytes = "Bytes per second that a container can " + verb;
  return {
      bytes_flag(way + "-rate-limit-per-container", bytes + ". 0: no limit.",
                 rate_part<Way, &BandwidthLimit::per_container>, kRates),
      bytes_flag(per_cpu, bytes + " for each of its CPUs. 0: no limit.",
                 rate_part<Way, &BandwidthLimit::per_cpu>, kRates),
      bytes_flag("minimum-" + way + "-rate-limit",
                 "Lowest limit that --" + per_cpu + " gives a container. 0: no bound.",
                 rate_part<Way, &BandwidthLimit::min>, kRates),
      bytes_flag("maximum-" + way + "-rate-limit",
                 "Highest limit that --" + per_cpu + " gives a container. 0: no bound.",
                 rate_part<Way, &BandwidthLimit::max>, kRates),
  };
}

}  // namespace

OptionFlags port_mapping_options() {
  const OptionFlags general{
      text_flag({.name = "eth0-name",
                 .value = "NAME",
                 .help = "Link whose address containers share, for the isolator "
                         "network/port_mapping.",
                 .standard = "the link of the default route"},
                public_link),
      count_flag("ephemeral-ports-per-container",
                 "Number of ports for the outgoing connections of a container, a power of two. "
                 "They come from the resource ephemeral_ports.",
                 ephemeral_block, {port_mapping::kEphemeralPortsMin, port_mapping::kPorts / 2}),
  };
  return in_group("Port mapping",
                  joined({general, rate_flags<&PortMappingOptions::egress>("egress", "send"),
                          rate_flags<&PortMappingOptions::ingress>("ingress", "receive")}));
}

}  // namespace meseta::cli
