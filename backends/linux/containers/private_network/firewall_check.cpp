#include "backends/linux/containers/private_network/firewall_check.hpp"

#include <arpa/inet.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <sstream>

#include "backends/linux/containers/netlink/filters.hpp"
#include "backends/linux/containers/netlink/queueing.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "text/page_values.hpp"

namespace meseta::private_network {

namespace {

// The packets of the check have this IP id and this source port.
constexpr std::uint16_t kCheckId = 19'795;
constexpr std::uint16_t kCheckPort = 1;
// The outgoing test uses the HTTPS port, because a firewall that allows any outgoing traffic allows
// HTTPS.
constexpr std::uint32_t kHttpsKey = 443;

// The four counters are in the same order as the fields of CheckCounts. The last rule drops the
// rejection packets with which a firewall may answer a test packet.
constexpr const char* kCheckChains = R"(
  chain check_before {
    type filter hook forward priority -500
    ip id $check_id th sport 1 iifname $link counter
    ip id $check_id th sport 1 oifname $link counter
  }
  chain check_after {
    type filter hook postrouting priority 99
    ip id $check_id th sport 1 ip saddr $router counter drop
    ip id $check_id th sport 1 oifname $link counter drop
    ip daddr $outsider ip id != $check_id drop
  }
)";

struct CheckCounts {
  long outgoing_entered = 0;
  long incoming_entered = 0;
  long outgoing_passed = 0;
  long incoming_passed = 0;
};

Result<CheckCounts> read_counts(const std::string& table) {
  constexpr std::string_view kCounter = "counter packets ";
  const auto listing = run_tool({"nft", "--terse", "list", "table", "ip", table});
  TRY(listing);
  std::array<long, 4> counts{};
  std::size_t at = 0;
  for (long& count : counts) {
    at = listing->find(kCounter, at);
    if (at == std::string::npos) return refuse("the table has no counters");
    count = std::atol(listing->c_str() + (at += kCounter.size()));
  }
  return CheckCounts{counts[0], counts[1], counts[2], counts[3]};
}

struct Outside {
  Ip ip = 0;
  int link = 0;
};

// Chooses an address and a link that represent the outside. Without a default route, it chooses an
// address in the network that contains the agent's address. Returns nothing if there is no suitable
// route.
std::optional<Outside> find_outside(const std::vector<netlink::Route>& routes, Ip agent) {
  constexpr int kLanPrefixMax = 29;
  const netlink::Route* best = nullptr;
  for (const netlink::Route& one : routes) {
    const auto prefix = static_cast<std::uint32_t>(one.to.prefix);
    if (one.to.prefix > kLanPrefixMax ||
        (prefix > 0 && !services::IpRange{one.to.ip, prefix}.contains(agent)))
      continue;
    if (best == nullptr ||
        std::pair(one.to.prefix, one.priority) < std::pair(best->to.prefix, best->priority))
      best = &one;
  }
  if (best == nullptr) return std::nullopt;
  if (best->to.prefix == 0) return Outside{services::parse_ip(kOutsideAddress), best->link};
  Ip ip = best->to.ip + 1;
  while (is_own_ip(services::ip_text(ip)) && ip < best->to.ip + 6) ++ip;
  return Outside{ip, best->link};
}

using Words = std::vector<std::uint16_t>;

std::uint16_t checksum_of(const Words& words) {
  std::uint32_t sum = 0;
  for (const std::uint16_t word : words) sum += word;
  while (sum > UINT16_MAX) sum = (sum & UINT16_MAX) + (sum >> 16U);
  return static_cast<std::uint16_t>(~sum);
}

// Builds a TCP SYN or an empty UDP datagram, in network byte order. Its time to live expires at the
// next machine, in case a reload of the firewall has just removed the table that drops the packet.
Words check_packet(Ip from, Ip to, std::uint32_t port_key) {
  constexpr std::uint16_t kVersionAndLength = 0x4500;
  constexpr std::uint16_t kTimeToLive = 0x0200;
  constexpr std::uint16_t kSyn = 0x5002;
  const bool is_udp = port_key > UINT16_MAX;
  const auto port = static_cast<std::uint16_t>(port_key);
  const std::uint16_t protocol = is_udp ? IPPROTO_UDP : IPPROTO_TCP;
  const Words ends{static_cast<std::uint16_t>(from >> 16U), static_cast<std::uint16_t>(from),
                   static_cast<std::uint16_t>(to >> 16U), static_cast<std::uint16_t>(to)};
  Words body{kCheckPort, port, 8, 0};  // UDP needs no checksum.
  if (!is_udp) {
    body = {kCheckPort, port, 0, 1, 0, 0, kSyn, 1'024, 0, 0};
    Words covered = body;
    covered.insert(covered.end(), ends.begin(), ends.end());
    covered.insert(covered.end(), {protocol, static_cast<std::uint16_t>(2 * body.size())});
    body[8] = checksum_of(covered);
  }
  Words packet{kVersionAndLength,
               static_cast<std::uint16_t>(20 + 2 * body.size()),
               kCheckId,
               0,
               static_cast<std::uint16_t>(kTimeToLive | protocol),
               0};
  packet.insert(packet.end(), ends.begin(), ends.end());
  packet[5] = checksum_of(packet);
  packet.insert(packet.end(), body.begin(), body.end());
  for (std::uint16_t& word : packet) word = htons(word);
  return packet;
}

// Adds a filter on `link` that makes packets from `outside.ip` appear to arrive on the outside
// link. No instance can abuse this filter, because the router replaces the source address of
// everything that it forwards.
Result<void> spoof_ingress(const Outside& outside, netlink::Socket& machine,
                           const netlink::Link& link) {
  constexpr int kSourceOffset = 12;
  const netlink::Filter wanted{.keys = {{{kSourceOffset, UINT32_MAX}, outside.ip}},
                               .action = netlink::Filter::Action::Receive,
                               .target = outside.link};
  const auto present = netlink::find_filter(machine, link, wanted.place);
  TRY(present);
  if (*present == wanted) return {};
  TRY(*present ? netlink::remove_filter(machine, link, wanted.place)
               : netlink::add_ingress(machine, link));
  return netlink::add_filter(machine, link, wanted);
}

// Sends `packets` to the machine over the router's uplink, bypassing the router's rules. The
// calling thread must be in the router's namespace.
Result<void> send_to_machine(const std::vector<Words>& packets, const netlink::Mac& receiver) {
  const auto uplink = netlink::Socket::open().and_then(
      [](netlink::Socket socket) { return netlink::get_link(socket, kUplink); });
  TRY(uplink);
  const Descriptor sender(socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  sockaddr_ll to{.sll_family = AF_PACKET,
                 .sll_protocol = htons(ETH_P_IP),
                 .sll_ifindex = uplink->index,
                 .sll_halen = ETH_ALEN};
  std::ranges::copy(receiver, std::begin(to.sll_addr));
  for (const Words& packet : packets) {
    if (sendto(sender.get(), packet.data(), 2 * packet.size(), 0,
               reinterpret_cast<const sockaddr*>(&to), sizeof to) < 0)
      return refuse("the router cannot send packets");
  }
  return {};
}

// Returns the chains at the forward hook that do not belong to Meseta, as `TABLE CHAIN`. If some of
// them have the policy `drop`, only those are returned. The policy of the iptables chain FORWARD is
// ignored, because that chain contains Meseta's accept rules.
std::vector<std::string> forward_chains_in(const std::string& listing) {
  std::vector<std::string> all;
  std::vector<std::string> dropping;
  std::string table;
  std::string chain;
  std::istringstream lines(listing);
  for (std::string line; std::getline(lines, line);) {
    std::array<std::string, 4> words;
    std::istringstream(line) >> words[0] >> words[1] >> words[2] >> words[3];
    const bool is_ours = words[2].starts_with(kRouterLinkPrefix);
    if (words[0] == "table")
      table = (words[1] == "ip" || words[1] == "inet") && !is_ours ? words[1] + " " + words[2] : "";
    if (words[0] == "chain") chain = words[1];
    if (words[0] != "type" || words[3] != "forward" || table.empty()) continue;
    all.push_back("`" + table + " " + chain + "`");
    if (line.ends_with("policy drop;") && chain != "FORWARD") dropping.push_back(all.back());
  }
  return dropping.empty() ? all : dropping;
}

}  // namespace

std::string firewall_check_script() {
  return "  define check_id = " + std::to_string(kCheckId) +
         "\n  define outsider = " + kOutsideAddress + kCheckChains;
}

Result<BlockedDirections> check_firewall(const Router& router, Ip agent) {
  auto machine = netlink::Socket::open();
  TRY(machine);
  const auto link = netlink::get_link(*machine, router.link_name());
  TRY(link);
  const auto routes = netlink::routes(*machine);
  TRY(routes);
  const auto outside = find_outside(*routes, agent);
  if (!outside) return BlockedDirections();
  std::vector<Words> packets{check_packet(router.uplink(), outside->ip, kHttpsKey)};
  const Ip own = services::parse_ip(ip_towards(services::ip_text(outside->ip)));
  std::string unchecked;
  if (const auto port = router.first_open_port(); port && own != 0) {
    const auto redirected = spoof_ingress(*outside, *machine, *link);
    redirected ? packets.push_back(check_packet(outside->ip, own, *port))
               : void(unchecked = redirected.error().message);
  }
  const auto before = read_counts(link->name);
  TRY(before);
  TRY(router.inside().run(
      [&] { return send_to_machine(packets, link->mac.value_or(netlink::Mac())); }));
  const auto after = read_counts(link->name);
  TRY(after);
  return BlockedDirections{.outgoing = after->outgoing_entered > before->outgoing_entered &&
                                       after->outgoing_passed == before->outgoing_passed,
                           .incoming = after->incoming_entered > before->incoming_entered &&
                                       after->incoming_passed == before->incoming_passed,
                           .outside_address = outside->ip,
                           .why_unchecked = unchecked};
}

std::string firewall_fault(const BlockedDirections& blocked, const std::string& chains,
                           const std::string& link) {
  constexpr std::size_t kChainsMax = 3;
  std::vector<std::string> ways;
  if (blocked.outgoing) ways.emplace_back("from instances to the outside");
  if (blocked.incoming) ways.emplace_back("from the outside to published ports");
  std::vector<std::string> suspects = forward_chains_in(chains);
  suspects.resize(std::min(suspects.size(), kChainsMax));
  return "the firewall blocks connections " + join_texts(ways, " and ") + "; configure " +
         (suspects.empty() ? "it" : "its chain " + join_texts(suspects, " or ")) +
         " to accept forwarded packets to and from the interface " + link + " (tested with " +
         services::ip_text(blocked.outside_address) + ")";
}

}  // namespace meseta::private_network
