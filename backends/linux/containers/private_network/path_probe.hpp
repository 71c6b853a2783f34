// PathProbe sends echo requests to the other routers.
//
// Small requests, which a narrow path passes, show which machines are dead. See
// services/network/peer_liveness.hpp. Requests of the full size show the paths on which a firewall
// or a small MTU stops large packets.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::private_network {

class PathProbe {
 public:
  // A round sends about this many requests of each size. In a larger cluster the peers take turns.
  static constexpr std::size_t kSmallPerRound = 128;
  static constexpr std::size_t kFullPerRound = 16;
  static constexpr int kFullMissesMax = 6;

  PathProbe() = default;
  explicit PathProbe(services::PeerLiveness::Agents silent) : liveness_(std::move(silent)) {}

  // Counts the answers to the round before, and sends the next one. Call it every
  // PeerLiveness::kRound.
  void next_round(const Router& router, const RouterTable& table);

  [[nodiscard]] const services::PeerLiveness::Agents& silent() const { return liveness_.silent(); }
  // Returns the peers that have missed kFullMissesMax requests of the full size in a row.
  [[nodiscard]] std::vector<Endpoint> unreached() const;

 private:
  void count_answers(const RouterTable& table);
  void send_small(const RouterTable& table);
  void send_full(const RouterTable& table);

  Descriptor socket_;
  services::PeerLiveness liveness_;
  // The unanswered small requests of this round: the agents of each peer, by its router's address.
  std::map<Ip, std::vector<std::uint64_t>> small_requests_;
  // The unanswered full-size requests of this round: each peer, by its router's address.
  std::map<Ip, Endpoint> full_requests_;
  std::map<Endpoint, int> full_misses_;
  std::size_t small_turn_ = 0;
  std::size_t full_turn_ = 0;
};

}  // namespace meseta::private_network
