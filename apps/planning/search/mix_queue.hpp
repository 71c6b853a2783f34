// MixQueue enumerates the mixes of agents that satisfy a Covering, starting with the cheapest. It
// uses branch and bound.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "planning/search/covering.hpp"

namespace meseta::planning {

inline constexpr Int128 kBeyondAllPrices = Int128{1} << 100;

class MixQueue {
 public:
  // `covering` and `effort` must outlive the queue.
  MixQueue(const Covering& covering, Effort& effort);

  // Returns the cheapest mix in the queue without removing it. Returns nullopt if no mix is cheaper
  // than `ceiling`, or if the effort is used up.
  [[nodiscard]] std::optional<Mix> front(Int128 ceiling);
  // Removes the mix that front() has just returned, and possibly other mixes within `range`.
  // `range` must include the returned mix.
  void drop(const MixRange& range);
  // Returns a lower bound for the price of the mixes in the queue, or kBeyondAllPrices if the queue
  // is empty.
  [[nodiscard]] Int128 bound() const;

 private:
  struct Branch {
    MixRange range;
    std::optional<Mix> cheapest = {};
  };

  void push(Int128 bound, Branch branch);
  void refine();

  const Covering& covering_;
  Effort& effort_;
  // The open branches, sorted by their lower bound. Among branches with equal bounds, the newest
  // comes first.
  std::map<std::pair<Int128, std::int64_t>, Branch> branches_;
  std::int64_t pushed_ = 0;
  // The lowest bound among the branches that were discarded to limit memory use.
  Int128 discarded_bound_ = kBeyondAllPrices;
};

}  // namespace meseta::planning
