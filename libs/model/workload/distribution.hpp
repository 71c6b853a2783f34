// Distribution is a probability distribution of durations. draw() takes a sample from it.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/choices.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct Distribution {
  enum class Kind : std::uint8_t {
    Fixed,        // Always `base`.
    Uniform,      // `base` plus a uniform value in [0, spread].
    Exponential,  // `base` plus an exponential value with the mean `center`.
    // `base` plus a log-normal value with the median `center` and a sigma of `sigma_milli`
    // thousandths.
    Lognormal,
    Empirical,  // One of `values`, chosen in proportion to its weight.
  };
  struct Weighted {
    Duration value;
    std::uint32_t weight = 1;  // Must be at least 1. The sum of all weights must fit in 32 bits.

    friend bool operator==(const Weighted&, const Weighted&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("value", self.value);
      v("weight", self.weight);
    }
  };

  Kind kind = Kind::Fixed;
  Duration base;
  Duration spread;
  Duration center;
  std::int64_t sigma_milli = 0;
  std::vector<Weighted> values;

  static constexpr Distribution fixed(Duration value) { return {.base = value}; }
  static constexpr Distribution uniform(Duration min, Duration max) {
    return {.kind = Kind::Uniform, .base = min, .spread = max - min};
  }

  friend bool operator==(const Distribution&, const Distribution&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("base", self.base);
    v("spread", self.spread);
    v("center", self.center);
    v("sigma_milli", self.sigma_milli);
    v("values", self.values);
  }
};

// Returns a sample of the distribution. `site`, `entity` and `ordinal` identify the random choice,
// so equal arguments give the same sample.
[[nodiscard]] Duration draw(const Distribution& from, const Choices& choices, Site site,
                            std::uint64_t entity, std::uint64_t ordinal);

}  // namespace meseta
