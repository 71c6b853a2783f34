// SuspectCards tracks the GPU cards of one agent on which the latest task has failed.
//
// The task itself may have caused the failure, so suspect cards are still offered. But when the
// master chooses cards, it takes suspect cards last, starting with the card whose failure is the
// oldest. A card stops being suspect when a task starts on it.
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

  // Calls `take(part)` with growing parts of `free`, and returns the first successful result. The
  // first part has no suspect cards, and each further part adds one, in the order of their
  // failures.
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
  // Returns `free` without the suspect cards, except for the `count` cards whose failures are the
  // oldest.
  [[nodiscard]] Resources with_oldest(std::size_t count, const Resources& free) const;

  // The indexes of the suspect cards, with the oldest failure first.
  std::vector<std::uint32_t> order_;
};

}  // namespace meseta
