#include "backends/linux/containers/isolators/network/port_mapping/requirements.hpp"

#include <linux/ethtool.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <bit>
#include <sstream>

#include "backends/linux/containers/isolators/network/port_mapping/filter_layout.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/host_network.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/rate_history.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta::port_mapping {

namespace {

// Fails if `a` and `b` overlap. The error message begins with `what` and ends with `advice`.
Result<void> check_disjoint(const Ranges& a, const Ranges& b, const std::string& what,
                            const std::string& advice) {
  Ranges only_a = a;
  only_a.subtract(b);
  Ranges both = a;
  both.subtract(only_a);
  if (both.empty()) return {};
  return refuse(what + " overlap in " + to_string(both) + "; " + advice);
}

// Returns the source ports that the host uses for its own outgoing connections.
Ranges local_ports_of_host() {
  Range range;
  std::istringstream(network_setting("ipv4/ip_local_port_range").value_or("")) >> range.begin >>
      range.end;
  Ranges ports({range});
  const std::string reserved = network_setting("ipv4/ip_local_reserved_ports").value_or("");
  ports.subtract(parse_ranges("[" + reserved + "]").value_or(Ranges()));
  return ports;
}

// Returns the speed of `link` in bytes per second, or nothing if the link does not report it. Most
// virtual links do not.
std::optional<std::int64_t> speed_of(const netlink::Link& link) {
  ethtool_cmd settings{.cmd = ETHTOOL_GSET};
  ifreq request{};
  link.name.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_data = reinterpret_cast<char*>(&settings);
  const Descriptor any(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  if (ioctl(any.get(), SIOCETHTOOL, &request) != 0) return std::nullopt;
  const auto megabits = static_cast<std::int32_t>(ethtool_cmd_speed(&settings));
  return megabits > 0 ? std::optional(std::int64_t{megabits} * 125'000) : std::nullopt;
}

Result<void> check_rate(const BandwidthLimit& limit, const std::string& way,
                        const netlink::Link& link, std::int64_t given_speed) {
  const std::string per_container = "--" + way + "-rate-limit-per-container";
  const std::string per_cpu = "--" + way + "-rate-per-cpu";
  const std::string min = "--minimum-" + way + "-rate-limit";
  const std::string max = "--maximum-" + way + "-rate-limit";
  if (limit.per_container != 0 && limit.per_cpu != 0) {
    return refuse(per_container + " and " + per_cpu +
                  " are mutually exclusive; set only one of them");
  }
  if (limit.per_cpu == 0 && (limit.min != 0 || limit.max != 0)) {
    return refuse((limit.min != 0 ? min : max) + " needs " + per_cpu);
  }
  if (limit.max != 0 && limit.min > limit.max) return refuse(min + " is larger than " + max);
  const std::int64_t speed = given_speed != 0 ? given_speed : speed_of(link).value_or(kRateMax);
  for (const auto& [flag, rate] : {std::pair(per_container, limit.per_container),
                                   {per_cpu, limit.automatic ? 0 : limit.per_cpu},
                                   {min, limit.min},
                                   {max, limit.max}}) {
    const std::string given = flag + ": " + std::to_string(rate) + " bytes per second: ";
    if (rate != 0 && rate < kRateMin) return refuse(given + "expected 0, or at least 1KB");
    if (rate <= speed) continue;
    return refuse(given + "the network interface " + link.name + " supports only " +
                  std::to_string(speed) + " bytes per second");
  }
  return {};
}

Result<std::int64_t> public_link_speed(const PortMappingOptions& options) {
  if (options.link_speed != 0) return options.link_speed;
  auto socket = netlink::Socket::open();
  TRY(socket);
  const auto host = HostNetwork::read(*socket, options.link);
  TRY(host);
  if (const auto speed = speed_of(host->link)) return *speed;
  return refuse("the network interface " + host->link.name +
                " does not report its speed; set --network-link-speed");
}

Result<void> require_feature(const char* feature, const Result<void>& attempt) {
  if (attempt) return {};
  return refuse(std::string("needs a kernel with ") + feature + ": " + attempt.error().message);
}

Result<QueueKind> try_features(bool limits) {
  auto socket = netlink::Socket::open();
  TRY(socket);
  TRY(require_feature("CONFIG_VETH", add_veth(*socket, {.name = "test", .peer = "peer"})));
  const auto link = get_link(*socket, "test");
  TRY(link);
  const netlink::Filter filter = to_container({}, link->index);
  TRY(require_feature("CONFIG_NET_SCH_INGRESS", add_ingress(*socket, *link)));
  TRY(require_feature("CONFIG_NET_CLS_U32", add_table(*socket, *link, filter.place.table, 1)));
  TRY(require_feature("CONFIG_NET_ACT_MIRRED", add_filter(*socket, *link, filter)));
  if (!limits) return QueueKind::Fifo;
  if (limit_bandwidth(*socket, loopback(), kRateMin, QueueKind::Fair)) return QueueKind::Fair;
  TRY(require_feature("CONFIG_NET_SCH_HTB",
                      limit_bandwidth(*socket, *link, kRateMin, QueueKind::Fifo)));
  return QueueKind::Fifo;
}

}  // namespace

Result<void> check_ports(const PortMappingOptions& options) {
  const Ranges ports(options.ports);
  const Ranges ephemeral(options.ephemeral_ports);
  const std::uint32_t size = options.ephemeral_ports_per_container;
  if (ephemeral.empty()) {
    return refuse(
        "the agent needs the ephemeral_ports resource, as in --resources "
        "'ephemeral_ports:[32768-57343]'");
  }
  if (!std::has_single_bit(size) || size < kEphemeralPortsMin) {
    return refuse("--ephemeral-ports-per-container: '" + std::to_string(size) +
                  "': expected a power of two, at least 16");
  }
  for (const auto& [name, ranges] : {std::pair("ephemeral_ports", ephemeral), {"ports", ports}}) {
    if (!Ranges({{0, kPorts - 1}}).contains(ranges)) {
      return refuse(name + (" " + to_string(ranges)) + ": the highest port is 65535");
    }
    TRY(check_disjoint(ranges, local_ports_of_host(),
                       name + std::string(" and the host's local ports"),
                       "change the resource, or the sysctl net.ipv4.ip_local_port_range"));
  }
  TRY(check_disjoint(ephemeral, Ranges({{0, 1'023}}), "ephemeral_ports and the privileged ports",
                     "start the range at 1024 or above"));
  TRY(check_disjoint(ephemeral, ports, "ephemeral_ports and ports", "change one of the resources"));
  if (!whole_blocks_of(ephemeral, size).empty()) return {};
  return refuse("ephemeral_ports " + to_string(ephemeral) + " has no block of " +
                std::to_string(size) + " ports that begins at a multiple of its size; add ports, " +
                "or lower --ephemeral-ports-per-container");
}

Result<void> set_automatic_rates(PortMappingOptions& options) {
  for (const auto& [way, limit] :
       {std::pair("egress", &options.egress), {"ingress", &options.ingress}}) {
    if (!limit->automatic) continue;
    const std::string flag = "--" + std::string(way) + "-rate-per-cpu: 'auto': ";
    if (options.cpus_milli <= 0)
      return refuse(flag + "the agent has no cpus; add them to --resources");
    const auto speed = public_link_speed(options);
    if (!speed) return refuse(flag + speed.error().message);
    limit->per_cpu = rate_per_cpu(*speed, options.cpus_milli);
  }
  return {};
}

Result<void> check_rate_sampling(const PortMappingOptions& options) {
  if (!options.samples_rates || (options.rate_window > options.rate_interval &&
                                 options.rate_window / options.rate_interval <= kRateSamplesMax))
    return {};
  return refuse(
      "--network-rate-statistics-window: the window must be longer than one interval and at most " +
      std::to_string(kRateSamplesMax) +
      " intervals long; change this flag or --network-rate-statistics-interval");
}

Result<void> check_rates(const PortMappingOptions& options, const netlink::Link& link) {
  TRY(check_rate(options.egress, "egress", link, options.link_speed));
  return check_rate(options.ingress, "ingress", link, options.link_speed);
}

Result<QueueKind> check_kernel(const PortMappingOptions& options) {
  const auto scratch = NetworkNamespace::make();
  TRY(scratch);
  const bool limits = rate_of(options.egress, 0) != 0 || rate_of(options.ingress, 0) != 0;
  return scratch->run([limits] { return try_features(limits); });
}

}  // namespace meseta::port_mapping
