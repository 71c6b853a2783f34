#include "backends/linux/containers/isolators/network/network_meter.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/port_switch.hpp"
#include "backends/linux/containers/netlink/tcp_sockets.hpp"
#include "backends/linux/io/os/network_namespace.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

constexpr const char* kSharedNetwork =
    "the container has no network of its own; see --isolation=network/port_mapping";

// Removes the text up to and including the first `separator` from `text`, and returns the part
// before the separator.
std::string_view cut_at(char separator, std::string_view& text) {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

std::int64_t leading_number(std::string_view text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

// Parses the text of /proc/net/snmp, in which each protocol has a line of names followed by a line
// of values.
void read_protocols(std::string_view snmp, NetworkUsage& usage) {
  constexpr std::pair<std::string_view, const char*> kKnown[]{
      {"Ip:", "ip"}, {"Icmp:", "icmp"}, {"Tcp:", "tcp"}, {"Udp:", "udp"}};
  while (!snmp.empty()) {
    std::string_view names = cut_at('\n', snmp);
    std::string_view values = cut_at('\n', snmp);
    const std::string_view title = cut_at(' ', names);
    cut_at(' ', values);
    const auto* const known = std::find_if(std::begin(kKnown), std::end(kKnown),
                                           [&](const auto& each) { return each.first == title; });
    if (known == std::end(kKnown)) continue;
    auto& counters = usage.protocols.emplace_back(NetworkUsage::Protocol{known->second}).counters;
    while (!names.empty()) {
      const auto& [name, value] =
          counters.emplace_back(cut_at(' ', names), leading_number(cut_at(' ', values)));
      if (name == "CurrEstab") usage.tcp_active = static_cast<std::uint64_t>(value);
    }
  }
}

// Adds the percentiles of the TCP round-trip times to `usage`. A failure is ignored, so that the
// other statistics are still reported on a kernel without socket diagnostics.
void measure_round_trips(NetworkUsage& usage) {
  const auto sockets = tcp_sockets(netlink::TcpSocket::State::Established);
  if (!sockets || sockets->empty()) return;
  std::vector<std::uint32_t> times;
  for (const netlink::TcpSocket& socket : *sockets) times.push_back(socket.round_trip_us);
  std::sort(times.begin(), times.end());
  const auto& wanted = NetworkUsage::kPercentiles;
  std::transform(wanted.begin(), wanted.end(), usage.round_trip_us.emplace().begin(),
                 [&](unsigned percent) { return times[(times.size() * percent - 1) / 100]; });
}

Result<void> measure_sockets(NetworkUsage& usage) {
  constexpr std::string_view kTimeWait = " tw ";
  const auto snmp = read_file("/proc/thread-self/net/snmp");
  const std::string sockets = read_file("/proc/thread-self/net/sockstat").value_or("");
  const std::size_t at = sockets.find(kTimeWait);
  if (!snmp || at == std::string::npos) return refuse("cannot read /proc/thread-self/net");
  read_protocols(*snmp, usage);
  usage.tcp_time_wait = leading_number(std::string_view(sockets).substr(at + kTimeWait.size()));
  if (usage.tcp_active > 0) measure_round_trips(usage);
  return {};
}

void add_counters(const netlink::Link::Counters& more, netlink::Link::Counters& sum) {
  sum.packets += more.packets;
  sum.bytes += more.bytes;
  sum.errors += more.errors;
  sum.dropped += more.dropped;
}

Result<void> measure_links(netlink::Socket& host, NetworkUsage& usage) {
  auto inside = netlink::Socket::open();
  TRY(inside);
  const auto all = links(*inside);
  TRY(all);
  for (const netlink::Link& link : *all) {
    if (link.loopback) continue;
    add_counters(link.received, usage.received);
    add_counters(link.sent, usage.sent);
    const netlink::Link veth{.index = link.peer, .name = "the peer of " + link.name};
    const auto ephemeral = port_mapping::ephemeral_ports_of(host, veth).value_or(std::nullopt);
    if (!ephemeral) continue;
    usage.ephemeral_ports = ephemeral->range();
    usage.egress = port_mapping::bandwidth_of(*inside, link).value_or(std::nullopt);
    usage.ingress = port_mapping::bandwidth_of(host, veth).value_or(std::nullopt);
  }
  return {};
}

Result<NetworkUsage> measure_network(Result<netlink::Socket>& host, const std::string& path) {
  if (path.empty()) return refuse(kSharedNetwork);
  TRY(host);
  const auto inside = NetworkNamespace::open(path);
  TRY(inside);
  return inside->run([&]() -> Result<NetworkUsage> {
    NetworkUsage usage;
    TRY(measure_links(*host, usage));
    TRY(measure_sockets(usage));
    return usage;
  });
}

}  // namespace

std::vector<Result<NetworkUsage>> measure_networks(const std::vector<std::string>& namespaces) {
  auto host = netlink::Socket::open();
  std::vector<Result<NetworkUsage>> all;
  all.reserve(namespaces.size());
  for (const std::string& path : namespaces) all.push_back(measure_network(host, path));
  return all;
}

}  // namespace meseta
