#include "backends/linux/containers/private_network/path_probe.hpp"

#include <arpa/inet.h>
#include <netinet/ip.h>
#include <netinet/ip_icmp.h>
#include <sys/socket.h>

#include <algorithm>

namespace meseta::private_network {

namespace {

sockaddr_in socket_address(Ip ip) { return {.sin_family = AF_INET, .sin_addr = {htonl(ip)}}; }

constexpr std::uint32_t kSmallEchoBytes = sizeof(iphdr) + sizeof(icmphdr);

// Sends an echo request of `bytes` bytes, including the IP header. Apart from its type, the ICMP
// message is all zeros, so its checksum is the complement of the type.
void send_echo_request(const Descriptor& socket, Ip router, std::uint32_t bytes) {
  std::vector<std::uint8_t> packet(bytes - sizeof(iphdr));
  packet.at(0) = ICMP_ECHO;
  packet.at(2) = static_cast<std::uint8_t>(~ICMP_ECHO);
  packet.at(3) = UINT8_MAX;
  const sockaddr_in to = socket_address(router);
  sendto(socket.get(), packet.data(), packet.size(), 0, reinterpret_cast<const sockaddr*>(&to),
         sizeof to);
}

// Opens a raw ICMP socket at the address `own`. The socket receives only echo replies, so that
// requests from other routers do not fill its buffer.
Result<Descriptor> open_echo_socket(Ip own) {
  // This is ICMP_FILTER from linux/icmp.h. That header cannot be included, because it conflicts
  // with libc's headers.
  constexpr int kIcmpFilter = 1;
  Descriptor opened(socket(AF_INET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_ICMP));
  const std::uint32_t unwanted = ~(1U << ICMP_ECHOREPLY);
  setsockopt(opened.get(), SOL_RAW, kIcmpFilter, &unwanted, sizeof unwanted);
  // Use large buffers, because requests to a machine that is down stay in the send buffer and must
  // not block further requests.
  constexpr int kBufferBytes = 4 << 20;
  for (const int buffer : {SO_SNDBUFFORCE, SO_RCVBUFFORCE})
    setsockopt(opened.get(), SOL_SOCKET, buffer, &kBufferBytes, sizeof kBufferBytes);
  // The requests must ignore the route's MTU, because that limit was itself derived from earlier
  // answers.
  constexpr int kProbing = IP_PMTUDISC_PROBE;
  setsockopt(opened.get(), SOL_IP, IP_MTU_DISCOVER, &kProbing, sizeof kProbing);
  const sockaddr_in address = socket_address(own);
  if (bind(opened.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return refuse("cannot open a raw socket");
  return opened;
}

}  // namespace

void PathProbe::count_answers(const RouterTable& table) {
  std::map<Ip, std::uint32_t> largest;  // The size of the largest answer from each router.
  sockaddr_in from{};
  for (socklen_t size = sizeof from;;) {
    const ssize_t bytes =
        recvfrom(socket_.get(), nullptr, 0, MSG_TRUNC, reinterpret_cast<sockaddr*>(&from), &size);
    if (bytes < 0) break;
    const Ip router = ntohl(from.sin_addr.s_addr);
    small_requests_.erase(router);
    largest[router] = std::max(largest[router], static_cast<std::uint32_t>(bytes));
  }
  services::PeerLiveness::Agents missed;
  for (const auto& [router, agents] : std::exchange(small_requests_, {}))
    missed.insert(agents.begin(), agents.end());
  liveness_.count_round(missed);
  for (const auto& [router, endpoint] : std::exchange(large_requests_, {})) {
    const auto answer = largest.find(router);
    if (answer == largest.end() || !table.peers().contains(endpoint)) continue;
    widths_.at(endpoint).count_round(
        answer->second > kSmallEchoBytes ? std::min(answer->second, mtu_) : 0);
  }
}

// Small requests go to all peers, not only to the peers in use, because the leader also needs to
// know about silent machines that have no instances.
void PathProbe::send_small(const RouterTable& table) {
  const std::size_t count = table.peers().size();
  std::size_t place = count - small_turn_ % count;
  for (const auto& [endpoint, peer] : table.peers()) {
    const auto has_missed = [this](std::uint64_t agent) { return liveness_.has_missed(agent); };
    if (place++ % count >= kSmallPerRound && std::ranges::none_of(peer.known.agents, has_missed) &&
        !large_requests_.contains(peer.known.router))
      continue;
    send_echo_request(socket_, peer.known.router, kSmallEchoBytes);
    small_requests_[peer.known.router] = peer.known.agents;
  }
  small_turn_ += kSmallPerRound;
}

void PathProbe::send_large(const RouterTable& table) {
  const std::vector<const RouterTable::Peer*> used = table.used_peers();
  std::map<Endpoint, services::PathMtu> before = std::exchange(widths_, {});
  for (const RouterTable::Peer* const peer : used) {
    auto known = before.extract(peer->known.endpoint);
    known ? void(widths_.insert(std::move(known)))
          : void(widths_.emplace(peer->known.endpoint, mtu_));
  }
  for (std::size_t i = 0; i < std::min(used.size(), kLargePerRound); ++i) {
    const services::NetworkPeer& peer = used[large_turn_++ % used.size()]->known;
    for (const std::uint32_t bytes : widths_.at(peer.endpoint).sizes_to_try())
      send_echo_request(socket_, peer.router, bytes);
    large_requests_[peer.router] = peer.endpoint;
  }
}

void PathProbe::next_round(const Router& router, const RouterTable& table, std::uint32_t mtu) {
  if (socket_.get() >= 0) count_answers(table);
  socket_ = Descriptor();
  if (table.peers().empty()) {
    *this = {};
    return;
  }
  if (std::exchange(mtu_, mtu) != mtu) widths_.clear();
  auto opened = router.inside().run([&] { return open_echo_socket(table.own_router()); });
  if (!opened) return widths_.clear();
  socket_ = *std::move(opened);
  send_large(table);
  send_small(table);
}

std::vector<Endpoint> PathProbe::unreached(const RouterTable& table) const {
  std::vector<Endpoint> all;
  for (const auto& [endpoint, width] : widths_) {
    const bool is_silent = silent().contains(table.peers().at(endpoint).known.agents.front());
    if ((is_silent || width.is_too_narrow()) && all.size() < services::NetworkReport::kListMax)
      all.push_back(endpoint);
  }
  return all;
}

std::uint32_t PathProbe::packet_limit(std::uint32_t present) const {
  std::uint32_t limit = mtu_;
  for (const auto& [endpoint, width] : widths_)
    limit = std::min(limit, width.bytes().value_or(present == 0 ? mtu_ : present));
  return limit == mtu_ ? 0 : limit;
}

}  // namespace meseta::private_network
