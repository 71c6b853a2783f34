// Choices is the source of all random choices in a simulation.
//
// Each choice is identified by a triple (site, entity, ordinal): the kind of decision, the entity
// that the decision is about, and how often this decision was made for the entity before. The
// result is a hash of this triple and the seed. So adding, removing or overriding one choice
// changes no other choice. The caller keeps track of the ordinal, often with a counter that it
// already has.
//
// The distributions are computed with integers and tables, because the results of the standard
// library and of libm differ between systems.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// The name of one kind of random decision, such as `allocator.next_child`. The name is hashed at
// compile time.
struct Site {
  std::uint64_t hash;

  constexpr explicit Site(std::string_view name) : hash(0xcbf29ce484222325U) {
    for (const char c : name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
  }
};

class Choices {
 public:
  explicit constexpr Choices(std::uint64_t seed) : seed_(mix(seed)) {}

  // Returns a random number that is uniformly distributed over all 64-bit values.
  [[nodiscard]] constexpr std::uint64_t choose(Site site, std::uint64_t entity,
                                               std::uint64_t ordinal) const {
    return mix(mix(mix(seed_ ^ site.hash) ^ entity) ^ ordinal);
  }

  // Returns a uniformly distributed number in [0, bound). `bound` must be more than 0. The number
  // is scaled by a multiplication, whose bias is below 2^-32 for bounds below 2^32.
  [[nodiscard]] std::uint64_t below(std::uint64_t bound, Site site, std::uint64_t entity,
                                    std::uint64_t ordinal) const;

  // Returns a uniformly distributed duration in [low, high].
  [[nodiscard]] Duration between(Duration low, Duration high, Site site, std::uint64_t entity,
                                 std::uint64_t ordinal) const {
    CHECK(low <= high);
    const auto first = static_cast<std::uint64_t>(low.ns);
    const std::uint64_t span = static_cast<std::uint64_t>(high.ns) - first;
    const Uint128 word = choose(site, entity, ordinal);
    const auto step = static_cast<std::uint64_t>((word * span + word) >> 64U);
    return {static_cast<std::int64_t>(first + step)};
  }

  // Returns an exponentially distributed duration. `mean` must be from 0 to 2000 days. The result
  // is at least 1 ns and at most 45 times the mean.
  [[nodiscard]] Duration exponential(Duration mean, Site site, std::uint64_t entity,
                                     std::uint64_t ordinal) const;

  // Returns a log-normally distributed duration. `median` must be from 0 to 3000 days.
  // `sigma_milli` is the standard deviation of the logarithm in thousandths, from 0 to 4000. The
  // result is from 1 ns to 3000 days.
  [[nodiscard]] Duration lognormal(Duration median, std::int64_t sigma_milli, Site site,
                                   std::uint64_t entity, std::uint64_t ordinal) const;

  // Returns true with the probability `per_million` / 1,000,000. `per_million` must be at most
  // 1,000,000.
  [[nodiscard]] bool happens(std::uint32_t per_million, Site site, std::uint64_t entity,
                             std::uint64_t ordinal) const;

 private:
  // Mixes the bits of `x` with the finalizer of splitmix64 (Steele, Lea, Flood 2014).
  static constexpr std::uint64_t mix(std::uint64_t x) {
    x += 0x9e3779b97f4a7c15U;
    x = (x ^ (x >> 30U)) * 0xbf58476d1ce4e5b9U;
    x = (x ^ (x >> 27U)) * 0x94d049bb133111ebU;
    return x ^ (x >> 31U);
  }

  std::uint64_t seed_;
};

}  // namespace meseta
