// MixQueue is the mixes that meet a Covering, the cheapest first. It branches and bounds.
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
  // Both must outlive the queue.
  MixQueue(const Covering& covering, Effort& effort);

  // None if no mix is cheaper than `ceiling`, or if the effort is spent.
  [[nodiscard]] std::optional<Mix> front(Int128 ceiling);
  // Removes the mix that front() has returned, and maybe others of `range`, which must include it.
  void drop(const MixRange& range);
  // No mix in the queue is cheaper. kBeyondAllPrices if it is empty.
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
  std::map<std::pair<Int128, std::int64_t>, Branch> branches_;  // Of equal bounds the newest first.
  std::int64_t pushed_ = 0;
  Int128 forgotten_ = kBeyondAllPrices;  // The lowest bound of branches that had no room.
};

}  // namespace meseta::planning
