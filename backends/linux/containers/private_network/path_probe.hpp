// PathProbe finds the peers that a router cannot reach. A firewall or a link with a small MTU can
// let small packets pass, so it sends echo requests of the full size.
#pragma once

#include <map>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::private_network {

class PathProbe {
 public:
  static constexpr std::size_t kPeersPerRound = 32;  // In a larger cluster they take turns.
  static constexpr int kMissesMax = 3;

  // Counts the answers to the round before, and sends the next one. Returns the peers that have
  // missed kMissesMax in a row.
  [[nodiscard]] std::vector<Endpoint> next_round(const Router& router, const RouterTable& table);

 private:
  void count_answers();

  Descriptor socket_;
  std::map<Ip, Endpoint> asked_;
  std::map<Endpoint, int> misses_;
  std::size_t turn_ = 0;
};

}  // namespace meseta::private_network
