// Shuffle is a random order of the numbers below a count. It gives the place of one number without
// ordering the others, so a part of a long trace costs no more than its own jobs.
#pragma once

#include <cstdint>

#include "engine/base/choices.hpp"

namespace meseta {

class Shuffle {
 public:
  // `site` and `entity` name the order.
  Shuffle(std::uint32_t count, const Choices& choices, Site site, std::uint64_t entity);

  // `number` is below the count. Different numbers have different places, all below the count.
  [[nodiscard]] std::uint32_t place_of(std::uint32_t number) const;

 private:
  std::uint32_t count_;
  Choices choices_;
  Site site_;
  std::uint64_t entity_;
  std::uint32_t half_bits_;
};

}  // namespace meseta
