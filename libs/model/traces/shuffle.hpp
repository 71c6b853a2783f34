// Shuffle is a random permutation of the numbers from 0 to count - 1. It computes the new position
// of one number without computing the others, so the cost of shuffling a part of a long trace
// depends only on the size of that part.
#pragma once

#include <cstdint>

#include "engine/base/choices.hpp"

namespace meseta {

class Shuffle {
 public:
  // `site` and `entity` identify the random choices that determine the permutation.
  Shuffle(std::uint32_t count, const Choices& choices, Site site, std::uint64_t entity);

  // Returns the position of `number` in the permutation. `number` must be less than the count.
  // Different numbers have different positions, which are all less than the count.
  [[nodiscard]] std::uint32_t place_of(std::uint32_t number) const;

 private:
  std::uint32_t count_;
  Choices choices_;
  Site site_;
  std::uint64_t entity_;
  std::uint32_t half_bits_;
};

}  // namespace meseta
