// PathProbe sends echo requests to the other routers.
//
// Small requests, which a narrow path passes, show which machines are dead. Large requests show how
// wide the paths are. peer_liveness.hpp and path_width.hpp in services/network have the rules.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "services/network/path_width.hpp"

namespace meseta::private_network {

class PathProbe {
 public:
  // A round asks about this many peers in each way. In a larger cluster the peers take turns.
  static constexpr std::size_t kSmallPerRound = 128;
  static constexpr std::size_t kLargePerRound = 16;

  PathProbe() = default;
  explicit PathProbe(services::PeerLiveness::Agents silent) : liveness_(std::move(silent)) {}

  // Counts the answers to the round before, and sends the next one. `mtu` is the largest packet of
  // the tunnel's link. Call it every PeerLiveness::kRound.
  void next_round(const Router& router, const RouterTable& table, std::uint32_t mtu);

  [[nodiscard]] const services::PeerLiveness::Agents& silent() const { return liveness_.silent(); }
  // Returns the peers in use that answer no large request.
  [[nodiscard]] std::vector<Endpoint> unreached(const RouterTable& table) const;
  // Returns the width of the narrowest path in use, or 0 if no path is narrower than the link. The
  // `present` limit counts for the paths that have not been measured yet.
  [[nodiscard]] std::uint32_t packet_limit(std::uint32_t present) const;

 private:
  void count_answers(const RouterTable& table);
  void send_small(const RouterTable& table);
  void send_large(const RouterTable& table);

  Descriptor socket_;
  std::uint32_t mtu_ = 0;
  services::PeerLiveness liveness_;
  // The unanswered small requests of this round: the agents of each peer, by its router's address.
  std::map<Ip, std::vector<std::uint64_t>> small_requests_;
  std::map<Ip, Endpoint> large_requests_;  // The peers of this round, by their routers' addresses.
  std::map<Endpoint, services::PathWidth> widths_;  // Has an entry for each peer in use.
  std::size_t small_turn_ = 0;
  std::size_t large_turn_ = 0;
};

}  // namespace meseta::private_network
