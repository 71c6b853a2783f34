// OfferRanking finds the best offer for each successive instance of a service, in logarithmic time.
//
// Placing an instance worsens the rank of its agent, and the ranks of all other agents in the same
// place. The order of those other agents among themselves does not change. So each place has its
// own queue of offers, and a further queue orders the places by their best offers. Ranks only get
// worse, so an entry needs to be updated only when it reaches the front of its queue.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <queue>
#include <utility>
#include <vector>

namespace meseta::services {

class OfferRanking {
 public:
  // The rank of an offer. Ranks are compared field by field, and the lowest rank is the best.
  // offer_pool.hpp explains the order.
  struct Rank {
    std::uint32_t failures = 0;
    bool failing = false;
    bool has_maintenance = false;
    bool not_kept = false;
    std::uint32_t in_place = 0;
    bool untried = false;
    // The task's non-essential needs that the agent does not meet. See Fitness in
    // abilities/needs.hpp.
    std::uint32_t unmet = 0;
    // The number of the service's instances that will stay on the agent.
    std::uint32_t on_host = 0;
    // The number of the service's instances on the agent, including the instances that are being
    // replaced.
    std::uint32_t all_on_host = 0;
    // How full the agent is, see agent_fullness.hpp. It is 0 unless a volume is being placed.
    std::uint32_t fullness = 0;
    std::size_t candidate = 0;

    auto operator<=>(const Rank&) const = default;
  };
  using RankOf = std::function<Rank(std::size_t candidate)>;

  // `places` has one element for each candidate offer, which is the number of the place that the
  // offer's agent is in.
  OfferRanking(const std::vector<std::uint32_t>& places, RankOf rank_of);

  [[nodiscard]] std::optional<std::size_t> best();
  // Removes the candidate that best() has just returned. Call it directly after best().
  void drop_best();
  void rank_again();  // Recomputes all ranks. It must be called after any rank has become better.

 private:
  template <class Entry>
  using Queue = std::priority_queue<Entry, std::vector<Entry>, std::greater<>>;

  [[nodiscard]] Rank within_place(std::size_t candidate) const;
  void queue(std::vector<std::vector<Rank>> by_place);

  RankOf rank_of_;
  std::vector<Queue<Rank>> offers_;  // One queue of offers for each place.
  Queue<std::pair<Rank, std::size_t>> places_;
};

}  // namespace meseta::services
