// OfferRanking finds the best offer for each next instance of a service, in logarithmic time.
//
// An instance makes the rank of its agent worse, and that of all agents in its place. The order
// within the place stays the same for all other agents. So each place has its own queue of offers,
// and another queue has the places, by their best offers. Ranks only get worse, so an entry is
// brought up to date only when it is first.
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
  // The lowest is the best. offer_pool.hpp explains the order.
  struct Rank {
    std::uint32_t failures = 0;
    bool failing = false;
    bool leaves = false;
    bool not_kept = false;
    std::uint32_t in_place = 0;
    bool untried = false;
    std::uint32_t unmet = 0;        // See Fitness in abilities/needs.hpp.
    std::uint32_t on_host = 0;      // Instances of the service that stay on the agent.
    std::uint32_t all_on_host = 0;  // The same, plus the instances that are being replaced.
    std::uint32_t fullness = 0;     // See agent_fullness.hpp. 0 unless a volume is placed.
    std::size_t candidate = 0;

    auto operator<=>(const Rank&) const = default;
  };
  using RankOf = std::function<Rank(std::size_t candidate)>;

  // `places` has the number of each candidate's place.
  OfferRanking(const std::vector<std::uint32_t>& places, RankOf rank_of);

  [[nodiscard]] std::optional<std::size_t> best();
  void drop_best();   // Directly after best().
  void rank_again();  // After ranks have become better.

 private:
  template <class Entry>
  using Queue = std::priority_queue<Entry, std::vector<Entry>, std::greater<>>;

  [[nodiscard]] Rank within_place(std::size_t candidate) const;
  void queue(std::vector<std::vector<Rank>> by_place);

  RankOf rank_of_;
  std::vector<Queue<Rank>> offers_;  // By place.
  Queue<std::pair<Rank, std::size_t>> places_;
};

}  // namespace meseta::services
