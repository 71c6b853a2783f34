// SuspectCards are the cards of one agent on which the latest task has failed.
//
// The fault may be the task's, so they stay in offers. But where the master chooses cards, it takes
// them last, and first the one whose failure is oldest. A card is cleared when a task starts on it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/resources/resources.hpp"

namespace meseta {

class SuspectCards {
 public:
  void note_failure(const Cards& cards);
  void note_start(const Cards& cards);
  [[nodiscard]] bool empty() const { return order_.empty(); }
  [[nodiscard]] bool has_any(const Cards& cards) const;

  // The result of `take` for the part of `free` with the fewest suspects in which it finds room.
  template <class Take>
  [[nodiscard]] auto choose(const Resources& free, const Take& take) const {
    for (std::size_t allowed = 0; allowed < order_.size(); ++allowed) {
      const Resources part = with_oldest(allowed, free);
      if (part.gpus() == Quantity{}) continue;
      if (auto taken = take(part)) return taken;
    }
    return take(free);
  }

 private:
  // `free` without the suspects, except for the first `count`.
  [[nodiscard]] Resources with_oldest(std::size_t count, const Resources& free) const;

  std::vector<std::uint32_t> order_;  // By the time of the failure.
};

}  // namespace meseta
