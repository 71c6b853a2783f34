#include "backends/linux/containers/private_network/used_ranges.hpp"

#include <net/if.h>

#include <array>

#include "backends/linux/containers/common/host_resolver.hpp"
#include "backends/linux/containers/netlink/routing.hpp"
#include "backends/linux/containers/private_network/forward_chain.hpp"

namespace meseta::private_network {

namespace {

constexpr std::uint32_t kOneAddress = 32;

bool is_route_to_router(const netlink::Route& route) {
  std::array<char, IF_NAMESIZE> name{};
  return route.to.prefix == kOneAddress &&
         if_indextoname(static_cast<unsigned>(route.link), name.data()) != nullptr &&
         std::string_view(name.data()).starts_with(kRouterLinkPrefix);
}

}  // namespace

std::vector<UsedRange> used_ranges(const std::vector<services::Ip>& addresses) {
  std::vector<UsedRange> used;
  const auto add_address = [&](const char* kind, services::Ip ip) {
    if (ip != 0) used.push_back({{ip, kOneAddress}, kind + services::ip_text(ip)});
  };
  const auto routes = netlink::Socket::open().and_then(
      [](netlink::Socket socket) { return netlink::routes_of_all_tables(socket); });
  for (const netlink::Route& route : routes.value_or(std::vector<netlink::Route>())) {
    // Skip very wide routes, because a VPN may replace the default route with two routes that each
    // cover half of all addresses.
    const services::IpRange range{route.to.ip, static_cast<std::uint32_t>(route.to.prefix)};
    if (range.prefix >= services::IpRange::kPrefixMin && !is_route_to_router(route))
      used.push_back({range, "the network " + range.text()});
  }
  for (const netlink::Route& route : routes.value_or(std::vector<netlink::Route>()))
    add_address("the gateway ", route.gateway);
  for (const std::string& server : HostResolver::read().own_servers)
    add_address("the name server ", services::parse_ip(server));
  for (const services::Ip ip : addresses) add_address("the machine ", ip);
  return used;
}

std::string overlap_with(const services::IpRange& range, const std::vector<UsedRange>& used,
                         Overlap kind) {
  for (const UsedRange& one : used) {
    const bool is_within = one.range.prefix >= range.prefix && range.contains(one.range.first);
    if (is_within || (kind == Overlap::Any && one.range.contains(range.first))) {
      return "the private network " + range.text() + " overlaps " + one.name +
             (is_within ? ", which instances cannot reach"
                        : ", so instances cannot reach that part of it");
    }
  }
  return "";
}

// The candidates avoid 172.16.0.0/12 and 192.168.0.0/16, where Docker creates its networks, and
// 100.64.0.0/10, from which VPNs may take addresses at any time.
std::optional<services::IpRange> free_range(const std::vector<UsedRange>& used) {
  constexpr services::Ip kTen = 10U << 24U;
  // 198.18.0.0/15, which RFC 2544 reserves for benchmarks.
  constexpr services::IpRange kBenchmarks{0xc6120000, 15};
  std::vector<services::IpRange> candidates;
  const services::IpRange usual;
  for (services::Ip first = usual.first; first >= kTen; first -= usual.size())
    candidates.push_back({first, usual.prefix});
  candidates.push_back(kBenchmarks);
  for (const services::IpRange& range : candidates) {
    if (overlap_with(range, used, Overlap::Any).empty()) return range;
  }
  return std::nullopt;
}

}  // namespace meseta::private_network
