// PathProbe tests the paths to the routers of the other agents with ICMP echo requests.
//
// Small requests pass through any working path, so they show which machines are down. Large
// requests measure the largest packet that each path carries, which is called its width. The rules
// for both are in peer_liveness.hpp and path_mtu.hpp in services/network.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "services/network/path_mtu.hpp"

namespace meseta::private_network {

class PathProbe {
 public:
  // The approximate number of peers that get small and large requests in one round. In a larger
  // cluster, the peers are probed in turns.
  static constexpr std::size_t kSmallPerRound = 128;
  static constexpr std::size_t kLargePerRound = 16;

  PathProbe() = default;
  explicit PathProbe(services::PeerLiveness::Agents silent) : liveness_(std::move(silent)) {}

  // Evaluates the answers to the previous round, and sends the requests of the next round. `mtu` is
  // the MTU of the tunnel's link. Call it once every PeerLiveness::kProbeInterval.
  void next_round(const Router& router, const RouterTable& table, std::uint32_t mtu);

  [[nodiscard]] const services::PeerLiveness::Agents& silent() const { return liveness_.silent(); }
  // Returns the peers in use that are silent, or whose path does not carry even the minimum packet
  // size.
  [[nodiscard]] std::vector<Endpoint> unreached(const RouterTable& table) const;
  // Returns the largest packet size that all paths in use carry, or 0 if they all carry the link's
  // full MTU. A path that has not been measured yet is assumed to have the current limit,
  // `present`.
  [[nodiscard]] std::uint32_t packet_limit(std::uint32_t present) const;

 private:
  void count_answers(const RouterTable& table);
  void send_small(const RouterTable& table);
  void send_large(const RouterTable& table);

  Descriptor socket_;
  std::uint32_t mtu_ = 0;
  services::PeerLiveness liveness_;
  // The small requests of this round that are still unanswered. It maps the address of each peer's
  // router to that peer's agents.
  std::map<Ip, std::vector<std::uint64_t>> small_requests_;
  // The peers that got large requests in this round, by the addresses of their routers.
  std::map<Ip, Endpoint> large_requests_;
  std::map<Endpoint, services::PathMtu> widths_;  // The measured path width for each peer in use.
  std::size_t small_turn_ = 0;
  std::size_t large_turn_ = 0;
};

}  // namespace meseta::private_network
