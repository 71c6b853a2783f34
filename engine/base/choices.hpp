// Choices is the source of all random choices in a simulation.
//
// A choice is named by (site, entity, ordinal): the question, the entity it is about, and how often
// that was asked before. The result is a hash of this name and the seed, so adding, removing or
// overriding one choice changes no other. The caller keeps the ordinal, often in an existing count.
//
// The distributions use integers and tables, as the results of the standard library and of libm
// differ between systems.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// The name of a question, hashed at compile time.
struct Site {
  std::uint64_t hash;

  constexpr explicit Site(std::string_view name) : hash(0xcbf29ce484222325U) {
    for (const char c : name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
  }
};

class Choices {
 public:
  explicit constexpr Choices(std::uint64_t seed) : seed_(mix(seed)) {}

  // Uniform over all 64-bit words.
  [[nodiscard]] constexpr std::uint64_t choose(Site site, std::uint64_t entity,
                                               std::uint64_t ordinal) const {
    return mix(mix(mix(seed_ ^ site.hash) ^ entity) ^ ordinal);
  }

  // Uniform in [0, bound), where bound > 0. For bounds below 2^32 the bias of the multiplication is
  // below 2^-32.
  [[nodiscard]] std::uint64_t below(std::uint64_t bound, Site site, std::uint64_t entity,
                                    std::uint64_t ordinal) const;

  // Uniform in [low, high].
  [[nodiscard]] Duration between(Duration low, Duration high, Site site, std::uint64_t entity,
                                 std::uint64_t ordinal) const {
    CHECK(low <= high);
    const auto first = static_cast<std::uint64_t>(low.ns);
    const std::uint64_t span = static_cast<std::uint64_t>(high.ns) - first;
    const Uint128 word = choose(site, entity, ordinal);
    const auto step = static_cast<std::uint64_t>((word * span + word) >> 64U);
    return {static_cast<std::int64_t>(first + step)};
  }

  // Exponential with a mean of 0 to 2000 days. The result is 1 ns to 45 times the mean.
  [[nodiscard]] Duration exponential(Duration mean, Site site, std::uint64_t entity,
                                     std::uint64_t ordinal) const;

  // Log-normal with a median of 0 to 3000 days and the sigma of the logarithm in thousandths, at
  // most 4000. The result is 1 ns to 3000 days.
  [[nodiscard]] Duration lognormal(Duration median, std::int64_t sigma_milli, Site site,
                                   std::uint64_t entity, std::uint64_t ordinal) const;

  // True with the probability `per_million` / 1,000,000, at most 1.
  [[nodiscard]] bool happens(std::uint32_t per_million, Site site, std::uint64_t entity,
                             std::uint64_t ordinal) const;

 private:
  // The finalizer of splitmix64 (Steele, Lea, Flood 2014).
  static constexpr std::uint64_t mix(std::uint64_t x) {
    x += 0x9e3779b97f4a7c15U;
    x = (x ^ (x >> 30U)) * 0xbf58476d1ce4e5b9U;
    x = (x ^ (x >> 27U)) * 0x94d049bb133111ebU;
    return x ^ (x >> 31U);
  }

  std::uint64_t seed_;
};

}  // namespace meseta
