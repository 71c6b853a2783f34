#include "model/traces/shuffle.hpp"

#include <algorithm>
#include <bit>

#include "engine/base/check.hpp"

namespace meseta {

Shuffle::Shuffle(std::uint32_t count, const Choices& choices, Site site, std::uint64_t entity)
    : count_(count),
      choices_(choices),
      site_(site),
      entity_(entity),
      // Use at least 3 bits for each half of the Feistel network, because fewer bits mix poorly.
      half_bits_(std::max(3U, (static_cast<std::uint32_t>(std::bit_width(count)) + 1) / 2)) {}

// A Feistel network permutes all numbers that have 2 * `half_bits_` bits. It is applied repeatedly
// until the result is less than the count (cycle walking, Black and Rogaway 2002).
std::uint32_t Shuffle::place_of(std::uint32_t number) const {
  CHECK(number < count_);
  constexpr std::uint64_t kRounds = 8;
  const std::uint64_t mask = (std::uint64_t{1} << half_bits_) - 1;
  std::uint64_t place = number;
  do {
    for (std::uint64_t round = 0; round < kRounds; ++round) {
      const std::uint64_t low = place & mask;
      const std::uint64_t key = choices_.choose(site_, entity_, low * kRounds + round);
      place = (low << half_bits_) | (((place >> half_bits_) + key) & mask);
    }
  } while (place >= count_);
  return static_cast<std::uint32_t>(place);
}

}  // namespace meseta
