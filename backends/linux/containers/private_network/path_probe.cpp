#include "backends/linux/containers/private_network/path_probe.hpp"

#include <arpa/inet.h>
#include <netinet/ip.h>
#include <netinet/ip_icmp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>

#include "backends/linux/containers/private_network/tunnel.hpp"

namespace meseta::private_network {

namespace {

sockaddr_in socket_address(Ip ip) { return {.sin_family = AF_INET, .sin_addr = {htonl(ip)}}; }

// All other bytes are 0, so the checksum is the complement of the type.
std::vector<std::uint8_t> echo_request(std::uint32_t mtu) {
  std::vector<std::uint8_t> packet(mtu - sizeof(iphdr));
  packet.at(0) = ICMP_ECHO;
  packet.at(2) = static_cast<std::uint8_t>(~ICMP_ECHO);
  packet.at(3) = UINT8_MAX;
  return packet;
}

// It gets only replies, so that the requests of others do not fill it.
Result<Descriptor> open_echo_socket(Ip own) {
  constexpr int kIcmpFilter = 1;  // In linux/icmp.h, which clashes with the headers of libc.
  Descriptor made(socket(AF_INET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_ICMP));
  const std::uint32_t unwanted = ~(1U << ICMP_ECHOREPLY);
  setsockopt(made.get(), SOL_RAW, kIcmpFilter, &unwanted, sizeof unwanted);
  const sockaddr_in address = socket_address(own);
  if (bind(made.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return refuse("no raw socket");
  return made;
}

}  // namespace

void PathProbe::count_answers() {
  sockaddr_in from{};
  std::array<char, 1> unused{};
  for (socklen_t size = sizeof from; recvfrom(socket_.get(), unused.data(), unused.size(), 0,
                                              reinterpret_cast<sockaddr*>(&from), &size) >= 0;) {
    if (const auto asked = asked_.extract(ntohl(from.sin_addr.s_addr)))
      misses_.erase(asked.mapped());
  }
  for (const auto& [ip, endpoint] : std::exchange(asked_, {}))
    misses_[endpoint] = std::min(misses_[endpoint] + 1, kMissesMax);
  socket_ = Descriptor();
}

std::vector<Endpoint> PathProbe::next_round(const Router& router, const RouterTable& table) {
  count_answers();
  const std::vector<const RouterTable::Peer*> used = table.used_peers();
  std::vector<Endpoint> unreached;
  const std::map<Endpoint, int> before = std::exchange(misses_, {});
  for (const RouterTable::Peer* const peer : used) {
    const auto misses = before.find(peer->known.endpoint);
    if (misses == before.end()) continue;
    misses_.insert(*misses);
    if (misses->second == kMissesMax && unreached.size() < services::NetworkReport::kListMax)
      unreached.push_back(misses->first);
  }
  if (used.empty()) return unreached;
  auto opened = router.inside().run([&] { return open_echo_socket(table.own_router()); });
  if (!opened) return unreached;
  socket_ = *std::move(opened);
  const std::vector<std::uint8_t> packet = echo_request(private_mtu(table.own_endpoint().ip));
  for (std::size_t i = 0; i < std::min(used.size(), kPeersPerRound); ++i) {
    const services::NetworkPeer& peer = used[turn_++ % used.size()]->known;
    const sockaddr_in to = socket_address(peer.router);
    sendto(socket_.get(), packet.data(), packet.size(), 0, reinterpret_cast<const sockaddr*>(&to),
           sizeof to);
    asked_[peer.router] = peer.endpoint;
  }
  return unreached;
}

}  // namespace meseta::private_network
