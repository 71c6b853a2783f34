// This file defines the flags of the isolator `network/port_mapping`. They have the same names as
// in Mesos.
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

std::int64_t& link_speed(Daemon::Options& o) { return o.containers.port_mapping.link_speed; }
bool& samples_rates(Daemon::Options& o) { return o.containers.port_mapping.samples_rates; }
Duration& rate_window(Daemon::Options& o) { return o.containers.port_mapping.rate_window; }
Duration& rate_interval(Daemon::Options& o) { return o.containers.port_mapping.rate_interval; }

constexpr Range kRates{0, port_mapping::kRateMax};

// Returns a version of the flag `size` that also accepts the value `auto`.
template <BandwidthLimit PortMappingOptions::*Way>
OptionFlag or_automatic(const OptionFlag& size) {
  const auto read = [size](const std::string& text, Daemon::Options& to) {
    (to.containers.port_mapping.*Way).automatic = text == "auto";
    return text == "auto" ? Result<void>() : size.read(text, to);
  };
  return parsed_flag(size.flag, read, [size](const Daemon::Options& options) {
    return (options.containers.port_mapping.*Way).automatic ? "auto" : size.show(options);
  });
}

template <BandwidthLimit PortMappingOptions::*Way>
OptionFlags rate_flags(const std::string& way, const std::string& verb) {
  const std::string per_cpu = way + "-rate-per-cpu";
  const std::string bytes = "Bytes per second that a container can " + verb;
  return {
      bytes_flag(way + "-rate-limit-per-container", bytes + ". 0 means no limit.",
                 rate_part<Way, &BandwidthLimit::per_container>, kRates),
      or_automatic<Way>(bytes_flag(per_cpu,
                                   bytes + " for each of its CPUs, or auto. 0 means no limit.",
                                   rate_part<Way, &BandwidthLimit::per_cpu>, kRates)),
      bytes_flag("minimum-" + way + "-rate-limit",
                 "Lowest limit that --" + per_cpu + " gives a container. 0 means no bound.",
                 rate_part<Way, &BandwidthLimit::min>, kRates),
      bytes_flag("maximum-" + way + "-rate-limit",
                 "Highest limit that --" + per_cpu + " gives a container. 0 means no bound.",
                 rate_part<Way, &BandwidthLimit::max>, kRates),
  };
}

}  // namespace

OptionFlags port_mapping_options() {
  const OptionFlags general{
      text_flag({.name = "eth0-name",
                 .value = "NAME",
                 .help = "Network interface whose address containers share, for the "
                         "network/port_mapping isolator.",
                 .standard = "the interface of the default route"},
                public_link),
      count_flag("ephemeral-ports-per-container",
                 "Number of ports for each container's outgoing connections. It must be a power of "
                 "two. The ports come from the ephemeral_ports resource.",
                 ephemeral_block, {port_mapping::kEphemeralPortsMin, port_mapping::kPorts / 2}),
      bytes_flag("network-link-speed",
                 "Link speed in bytes per second, which a per-CPU rate limit of auto divides among "
                 "the CPUs. 0 uses the speed that the link reports.",
                 link_speed, kRates),
      bool_flag("network-enable-rate-statistics", "Report percentiles of traffic rates.",
                samples_rates),
      duration_flag("network-rate-statistics-window",
                    "Time window that the rate percentiles cover.", rate_window,
                    {milliseconds(40), days(1)}),
      duration_flag("network-rate-statistics-interval", "Interval between rate samples.",
                    rate_interval, {milliseconds(20), hours(1)}),
  };
  return in_group("Port mapping",
                  joined({general, rate_flags<&PortMappingOptions::egress>("egress", "send"),
                          rate_flags<&PortMappingOptions::ingress>("ingress", "receive")}));
}

}  // namespace meseta::cli
