#include "backends/linux/containers/private_network/path_probe.hpp"

#include <arpa/inet.h>
#include <netinet/ip.h>
#include <netinet/ip_icmp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <set>

#include "backends/linux/containers/private_network/tunnel.hpp"

namespace meseta::private_network {

namespace {

sockaddr_in socket_address(Ip ip) { return {.sin_family = AF_INET, .sin_addr = {htonl(ip)}}; }

constexpr std::uint32_t kSmallEchoBytes = sizeof(iphdr) + sizeof(icmphdr);

// `bytes` includes the IP header. All other bytes are 0, so the checksum is the complement of
// the type.
void send_echo_request(const Descriptor& socket, Ip router, std::uint32_t bytes) {
  std::vector<std::uint8_t> packet(bytes - sizeof(iphdr));
  packet.at(0) = ICMP_ECHO;
  packet.at(2) = static_cast<std::uint8_t>(~ICMP_ECHO);
  packet.at(3) = UINT8_MAX;
  const sockaddr_in to = socket_address(router);
  sendto(socket.get(), packet.data(), packet.size(), 0, reinterpret_cast<const sockaddr*>(&to),
         sizeof to);
}

// It gets only replies, so that the requests of others do not fill it.
Result<Descriptor> open_echo_socket(Ip own) {
  constexpr int kIcmpFilter = 1;  // In linux/icmp.h, which clashes with the headers of libc.
  Descriptor made(socket(AF_INET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_ICMP));
  const std::uint32_t unwanted = ~(1U << ICMP_ECHOREPLY);
  setsockopt(made.get(), SOL_RAW, kIcmpFilter, &unwanted, sizeof unwanted);
  // Requests to a dead machine wait in the buffer, and must leave room for further requests.
  constexpr int kBufferBytes = 4 << 20;
  for (const int buffer : {SO_SNDBUFFORCE, SO_RCVBUFFORCE})
    setsockopt(made.get(), SOL_SOCKET, buffer, &kBufferBytes, sizeof kBufferBytes);
  const sockaddr_in address = socket_address(own);
  if (bind(made.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return refuse("no raw socket");
  return made;
}

}  // namespace

void PathProbe::count_answers(const RouterTable& table) {
  sockaddr_in from{};
  std::array<char, kSmallEchoBytes + 1> reply{};
  for (socklen_t size = sizeof from;;) {
    const ssize_t bytes = recvfrom(socket_.get(), reply.data(), reply.size(), 0,
                                   reinterpret_cast<sockaddr*>(&from), &size);
    if (bytes < 0) break;
    const Ip router = ntohl(from.sin_addr.s_addr);
    small_requests_.erase(router);
    if (bytes <= kSmallEchoBytes) continue;
    if (const auto asked = full_requests_.extract(router)) full_misses_.erase(asked.mapped());
  }
  services::PeerLiveness::Agents missed;
  for (const auto& [router, agents] : std::exchange(small_requests_, {}))
    missed.insert(agents.begin(), agents.end());
  liveness_.count_round(missed);
  std::set<Endpoint> used;
  for (const RouterTable::Peer* const peer : table.used_peers()) used.insert(peer->known.endpoint);
  for (const auto& [router, endpoint] : std::exchange(full_requests_, {}))
    full_misses_[endpoint] = std::min(full_misses_[endpoint] + 1, kFullMissesMax);
  std::erase_if(full_misses_, [&](const auto& one) { return !used.contains(one.first); });
}

// A router without instances probes too, so that its first instance avoids dead machines at once.
void PathProbe::send_small(const RouterTable& table) {
  std::vector<const services::NetworkPeer*> peers;
  for (const auto& [endpoint, peer] : table.peers()) {
    if (peer.addresses.size() > 1) peers.push_back(&peer.known);
  }
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const services::NetworkPeer& peer = *peers[(small_turn_ + i) % peers.size()];
    const auto has_missed = [this](std::uint64_t agent) { return liveness_.has_missed(agent); };
    if (i >= kSmallPerRound && std::ranges::none_of(peer.agents, has_missed)) continue;
    send_echo_request(socket_, peer.router, kSmallEchoBytes);
    small_requests_[peer.router] = peer.agents;
  }
  small_turn_ += kSmallPerRound;
}

void PathProbe::send_full(const RouterTable& table) {
  const std::vector<const RouterTable::Peer*> used = table.used_peers();
  if (used.empty()) return;
  const std::uint32_t mtu = private_mtu(table.own_endpoint().ip);
  for (std::size_t i = 0; i < std::min(used.size(), kFullPerRound); ++i) {
    const services::NetworkPeer& peer = used[full_turn_++ % used.size()]->known;
    send_echo_request(socket_, peer.router, mtu);
    full_requests_[peer.router] = peer.endpoint;
  }
}

void PathProbe::next_round(const Router& router, const RouterTable& table) {
  if (socket_.get() >= 0) count_answers(table);
  socket_ = Descriptor();
  if (table.peers().empty()) {
    *this = {};
    return;
  }
  auto opened = router.inside().run([&] { return open_echo_socket(table.own_router()); });
  if (!opened) return;
  socket_ = *std::move(opened);
  send_small(table);
  send_full(table);
}

std::vector<Endpoint> PathProbe::unreached() const {
  std::vector<Endpoint> all;
  for (const auto& [endpoint, misses] : full_misses_) {
    if (misses == kFullMissesMax && all.size() < services::NetworkReport::kListMax)
      all.push_back(endpoint);
  }
  return all;
}

}  // namespace meseta::private_network
