#include "backends/linux/containers/private_network/tunnel.hpp"

#include <openssl/evp.h>
#include <openssl/rand.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/event/fields.hpp"
#include "text/base64.hpp"

namespace meseta::private_network {

namespace {

constexpr const char* kTunnelKeyFile = "/key";
constexpr std::size_t kTunnelKeyBytes = 32;

bool is_vxlan(const RouterTable& table) {
  return table.terms().tunnel == services::NetworkSettings::Tunnel::Vxlan;
}

netlink::Address range_of(const RouterTable& table) {
  return {table.terms().range.first, static_cast<int>(table.terms().range.prefix)};
}

netlink::Mac mac_of_peer(const Endpoint& endpoint) {
  const std::uint64_t bits = digest_of(endpoint).low();
  netlink::Mac mac{2};  // The first byte 2 makes this a locally administered unicast address.
  for (std::size_t i = 1; i < mac.size(); ++i) mac.at(i) = static_cast<std::uint8_t>(bits >> 8 * i);
  return mac;
}

std::string wireguard_section(const RouterTable::Peer& peer) {
  if (peer.known.key.empty()) return "";
  std::string text =
      "[Peer]\nPublicKey=" + peer.known.key + "\nEndpoint=" + peer.known.endpoint.text() + "\n";
  for (const Ip ip : peer.addresses) text += "AllowedIPs=" + services::ip_text(ip) + "/32\n";
  return text;
}

std::string socket_of_tunnel(const std::string& name) {
  return "/var/run/wireguard/" + name + ".sock";
}

// Adds the peer's addresses to wireguard-go, using the protocol at wireguard.com/xplatform. An
// address that belonged to another peer moves to this peer. Returns false on failure.
bool add_in_user_space(const std::string& name, const RouterTable::Peer& peer) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  constexpr std::string_view kDone = "errno=0";
  constexpr timeval kPatience{.tv_sec = 5};
  std::string request = "set=1\npublic_key=";
  for (const char byte : from_base64(peer.known.key).value_or("")) {
    const auto bits = static_cast<unsigned char>(byte);
    request += {kDigits[bits >> 4U], kDigits[bits & 15U]};
  }
  request += "\n";
  for (const Ip ip : peer.addresses) request += "allowed_ip=" + services::ip_text(ip) + "/32\n";
  request += "\n";
  sockaddr_un address{.sun_family = AF_UNIX};
  socket_of_tunnel(name).copy(static_cast<char*>(address.sun_path), sizeof address.sun_path - 1);
  const Descriptor link(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  for (const int way : {SO_SNDTIMEO, SO_RCVTIMEO})
    setsockopt(link.get(), SOL_SOCKET, way, &kPatience, sizeof kPatience);
  std::string answer(kDone.size(), '\0');
  return connect(link.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
         send(link.get(), request.data(), request.size(), MSG_NOSIGNAL) == std::ssize(request) &&
         recv(link.get(), answer.data(), answer.size(), MSG_WAITALL) > 0 && answer == kDone;
}

}  // namespace

// The result is based on at most Ethernet's 1500 bytes, because other machines may not support
// larger frames.
std::uint32_t private_mtu(Ip machine) {
  constexpr std::uint32_t kEthernet = 1'500;
  constexpr std::uint32_t kHeaders = 80;
  constexpr std::uint32_t kLinkMin = 656;
  auto socket = netlink::Socket::open();
  if (!socket) return kEthernet - kHeaders;
  int default_link = 0;
  for (const auto& route : netlink::routes(*socket).value_or(std::vector<netlink::Route>())) {
    if (route.to.prefix == 0) default_link = route.link;
  }
  std::uint32_t mtu = kEthernet;
  for (const auto& link : netlink::links(*socket).value_or(std::vector<netlink::Link>())) {
    if (link.mtu >= mtu || link.mtu < kLinkMin) continue;
    const auto own = netlink::addresses(*socket, link).value_or(std::vector<netlink::Address>());
    if (link.index == default_link || std::ranges::count(own, machine, &netlink::Address::ip) > 0)
      mtu = link.mtu;
  }
  return mtu - kHeaders;
}

Result<std::string> Tunnel::public_key() const {
  const std::string file = router_.folder() + kTunnelKeyFile;
  std::string secret = from_base64(read_file(file).value_or("")).value_or("");
  if (secret.size() != kTunnelKeyBytes) {
    secret.assign(kTunnelKeyBytes, '\0');
    CHECK(RAND_bytes(reinterpret_cast<unsigned char*>(secret.data()), kTunnelKeyBytes) == 1);
    TRY(write_durably(file, to_base64(secret)));
  }
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
      EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr,
                                   reinterpret_cast<const unsigned char*>(secret.data()),
                                   secret.size()),
      EVP_PKEY_free);
  std::string bytes(kTunnelKeyBytes, '\0');
  std::size_t size = bytes.size();
  if (!key || EVP_PKEY_get_raw_public_key(key.get(), reinterpret_cast<unsigned char*>(bytes.data()),
                                          &size) != 1) {
    return refuse("OpenSSL does not support X25519");
  }
  return to_base64(bytes);
}

Result<void> Tunnel::make_link(const RouterTable& table, const std::string& name) const {
  auto machine = netlink::Socket::open();
  TRY(machine);
  TRY(remove_link_named(*machine, name));
  if (is_vxlan(table)) {
    TRY(netlink::add_vxlan(*machine, name, port_));
  } else {
    const auto in_kernel = netlink::add_wireguard(*machine, name);
    TRY(in_kernel);
    if (!*in_kernel && system_program("wireguard-go").empty())
      return refuse("the kernel does not support WireGuard; install wireguard-go, or use VXLAN");
    if (!*in_kernel) {
      TRY(run_tool({"wireguard-go", name}));
      // Wait until the background process of wireguard-go answers. It would exit if the link were
      // moved to the router before that.
      TRY(run_tool({"wg", "show", name, "listen-port"}));
    }
  }
  const auto link = netlink::get_link(*machine, name);
  TRY(link);
  return netlink::change_link(*machine, *link, {.to_namespace = router_.inside().descriptor()});
}

Result<netlink::Link> Tunnel::ensure_link(netlink::Socket& inside, const RouterTable& table) {
  const std::string name = (is_vxlan(table) ? "mv" : "mw") + router_.id();
  TRY(remove_link_named(inside, (is_vxlan(table) ? "mw" : "mv") + router_.id()));
  if (!is_vxlan(table) && system_program("wg").empty())
    return refuse(
        "a private network with several machines needs the wg program; install wireguard-tools");
  const std::uint32_t mtu = private_mtu(table.own_endpoint().ip);
  if (!netlink::get_link(inside, name)) TRY(make_link(table, name));
  auto link = netlink::get_link(inside, name);
  TRY(link);
  const netlink::Mac mac = mac_of_peer(table.own_endpoint());
  if (is_vxlan(table) && link->mac != mac) TRY(netlink::change_link(inside, *link, {.mac = mac}));
  TRY(netlink::change_link(inside, *link, {.mtu = mtu, .up = true}));
  const auto routes = netlink::routes(inside);
  TRY(routes);
  // Keep an existing route, because it may hold the packet limit that an earlier agent process
  // measured.
  const auto kept = std::ranges::find(*routes, range_of(table), &netlink::Route::to);
  packet_limit_ = kept == routes->end() ? 0 : kept->mtu;
  if (kept == routes->end())
    TRY(netlink::add_route(inside, {.to = range_of(table), .link = link->index}));
  name_ = name;
  return link;
}

// The limit is set as the MTU of the route. The router clamps the TCP segment size to that MTU, and
// reports the MTU to other senders.
Result<void> Tunnel::limit_packets(const RouterTable& table, std::uint32_t bytes) {
  if (name_.empty() || bytes == packet_limit_) return {};
  auto inside = router_.inside().run([] { return netlink::Socket::open(); });
  TRY(inside);
  const auto link = netlink::get_link(*inside, name_);
  TRY(link);
  TRY(netlink::replace_route(*inside, {.to = range_of(table), .link = link->index, .mtu = bytes}));
  packet_limit_ = bytes;
  return {};
}

// Configures the peers in `only`, or all peers if it is null. `wg` clears a peer's list of
// addresses before refilling it, and packets are lost meanwhile, so peers with unchanged addresses
// are skipped. wireguard-go is slow at refilling, so addresses are only added to its list until
// most of the list is outdated.
Result<void> Tunnel::configure_wireguard(const RouterTable& table, const std::set<Endpoint>* only) {
  std::string text;
  const auto add = [&](const RouterTable::Peer& peer) {
    constexpr std::size_t kOutdatedMin = 1'000;
    std::set<Ip>& known = neighbours_[peer.known.endpoint];
    if (known == peer.addresses) return;
    for (const Ip ip : peer.addresses) {
      if (only == nullptr || known.contains(ip)) continue;
      // The address moves to this peer.
      for (auto& [endpoint, others] : neighbours_) others.erase(ip);
    }
    if (only != nullptr && is_in_user_space() &&
        known.size() < kOutdatedMin + 2 * peer.addresses.size() && add_in_user_space(name_, peer)) {
      known.insert(peer.addresses.begin(), peer.addresses.end());
      return;
    }
    known = peer.addresses;
    text += wireguard_section(peer);
  };
  if (only == nullptr) {
    neighbours_.clear();
    text = "[Interface]\nPrivateKey=" + read_file(router_.folder() + kTunnelKeyFile).value_or("") +
           "\nListenPort=" + std::to_string(port_) + "\n";
    for (const auto& [endpoint, peer] : table.peers()) add(peer);
  } else {
    for (const Endpoint& endpoint : *only) add(table.peers().at(endpoint));
  }
  if (text.empty()) return {};
  TRY(router_.inside().run([&] {
    return run_tool({"wg", only == nullptr ? "syncconf" : "addconf", name_, "/dev/stdin"}, text);
  }));
  return {};
}

Result<void> Tunnel::configure_vxlan(netlink::Socket& inside, const netlink::Link& link,
                                     const RouterTable& table, const std::set<Endpoint>* only) {
  std::set<Ip> gone;
  std::vector<const RouterTable::Peer*> changed;
  if (only == nullptr) {
    const auto present = netlink::neighbours(inside, link);
    TRY(present);
    for (const netlink::Neighbour& one : *present) gone.insert(one.ip);
    neighbours_.clear();
    for (const auto& [endpoint, peer] : table.peers()) {
      TRY(netlink::add_vxlan_peer(inside, link, {endpoint.ip, mac_of_peer(endpoint)},
                                  endpoint.port));
      changed.push_back(&peer);
    }
  } else {
    for (const Endpoint& endpoint : *only) {
      gone.insert(neighbours_[endpoint].begin(), neighbours_[endpoint].end());
      changed.push_back(&table.peers().at(endpoint));
    }
  }
  for (const RouterTable::Peer* const peer : changed) {
    const Endpoint& endpoint = peer->known.endpoint;
    const std::set<Ip> before = std::exchange(neighbours_[endpoint], peer->addresses);
    for (const Ip ip : peer->addresses) {
      gone.erase(ip);
      if (!before.contains(ip))
        TRY(netlink::add_neighbour(inside, link, {ip, mac_of_peer(endpoint)}));
    }
  }
  for (const Ip ip : gone) TRY(netlink::remove_neighbour(inside, link, ip));
  return {};
}

Result<void> Tunnel::apply_change(const RouterTable& table, const RouterTable::Change& change) {
  const bool all = change.whole || change.all_peers;
  if (!all && change.peers.empty()) return {};
  auto inside = router_.inside().run([] { return netlink::Socket::open(); });
  TRY(inside);
  if (table.peers().empty()) {
    name_.clear();
    for (const char* const kind : {"mw", "mv"})
      TRY(remove_link_named(*inside, kind + router_.id()));
    return {};
  }
  const auto link = all ? ensure_link(*inside, table) : netlink::get_link(*inside, name_);
  TRY(link);
  const std::set<Endpoint>* const only = all ? nullptr : &change.peers;
  return is_vxlan(table) ? configure_vxlan(*inside, *link, table, only)
                         : configure_wireguard(table, only);
}

Result<void> Tunnel::check() const {
  if (name_.empty()) return {};
  auto inside = router_.inside().run([] { return netlink::Socket::open(); });
  TRY(inside);
  TRY(netlink::get_link(*inside, name_));
  return {};
}

bool Tunnel::is_in_user_space() const {
  return !name_.empty() && access(socket_of_tunnel(name_).c_str(), F_OK) == 0;
}

}  // namespace meseta::private_network
