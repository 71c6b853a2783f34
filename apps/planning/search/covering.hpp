// Covering is conditions that each good mix of agents meets, as an integer linear program.
//
// A mix that meets them can still be too small. So their cheapest solution is a lower bound.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/int128.hpp"

namespace meseta::planning {

// Steps that a search may still take. With a clock, the answer would depend on the machine.
struct Effort {
  std::int64_t left = 0;

  void spend(std::size_t steps) { left -= static_cast<std::int64_t>(steps); }
  [[nodiscard]] bool spent() const { return left <= 0; }
};

// The number of agents of each column.
using Mix = std::vector<std::uint32_t>;

struct MixRange {
  Mix least;
  Mix most;
};

struct Covering {
  struct Row {
    std::vector<double> gives;  // By an agent of each column. Not negative.
    double needs = 0;           // Positive.

    [[nodiscard]] double given_by(const Mix& mix) const;
    [[nodiscard]] bool is_met_with(double given) const { return given >= needs * (1 - 1e-10); }
  };
  // The cheapest mix if agents could be divided.
  struct Relaxed {
    std::vector<double> mix;
    Int128 bound = 0;  // It holds even if the effort ended before `mix` was found.
    std::vector<double> overprices = {};  // What an agent costs above what it gives to the rows.
  };

  std::vector<std::int64_t> prices;
  MixRange range;
  std::vector<Row> rows = {};

  [[nodiscard]] Int128 price_of(const Mix& mix) const;
  // Null if the mix meets all rows.
  [[nodiscard]] const Row* unmet_by(const Mix& mix) const;
  [[nodiscard]] Relaxed relax(const MixRange& within, Effort& effort) const;
};

}  // namespace meseta::planning
