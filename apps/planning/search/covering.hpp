// Covering is an integer linear program that states necessary conditions for a mix of agents to
// hold the tasks.
//
// A mix that satisfies the conditions can still be too small. So the cheapest solution is only a
// lower bound for the price.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/int128.hpp"

namespace meseta::planning {

// Effort is the number of steps that a search may still take. Searches count steps instead of time,
// so that the answer does not depend on the speed of the machine.
struct Effort {
  std::int64_t left = 0;

  void spend(std::size_t steps) { left -= static_cast<std::int64_t>(steps); }
  [[nodiscard]] bool spent() const { return left <= 0; }
};

// The number of agents for each column. A column is one kind of agent that a search can choose.
using Mix = std::vector<std::uint32_t>;

struct MixRange {
  Mix least;
  Mix most;
};

struct Covering {
  // One constraint of the program: the chosen agents must together supply at least `needs`.
  struct Row {
    // For each column, the amount that one agent supplies. No amount is negative.
    std::vector<double> coefficients;
    double needs = 0;  // The required total, which must be positive.

    [[nodiscard]] double supplied_by(const Mix& mix) const;
    [[nodiscard]] bool is_met_with(double given) const { return given >= needs * (1 - 1e-10); }
  };
  // The solution of the linear relaxation: the cheapest mix if fractional agents were allowed.
  struct Relaxed {
    std::vector<double> mix;
    // A lower bound for the price. It is valid even if the effort ran out before the optimal `mix`
    // was found.
    Int128 bound = 0;
    // For each column, the reduced cost: the agent's price minus the value of what it supplies to
    // the constraints.
    std::vector<double> reduced_costs = {};
  };

  std::vector<std::int64_t> prices;
  MixRange range;
  std::vector<Row> rows = {};

  [[nodiscard]] Int128 price_of(const Mix& mix) const;
  // Returns the first constraint that the mix violates, or null if the mix satisfies all
  // constraints.
  [[nodiscard]] const Row* unmet_by(const Mix& mix) const;
  [[nodiscard]] Relaxed relax(const MixRange& within, Effort& effort) const;
};

}  // namespace meseta::planning
