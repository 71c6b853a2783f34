// EvenSpread puts new agents into sites so that each failure domain has about the same capacity.
// The loss of the largest domain then takes as little as possible.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "planning/search/offers.hpp"

namespace meseta::planning {

class EvenSpread {
 public:
  // The offers must outlive this object.
  explicit EvenSpread(const Offers& offers);

  // Returns a placed mix with these totals, or nothing if the free places do not hold them.
  [[nodiscard]] std::optional<Mix> place(const Mix& totals) const;
  // Returns the size of one agent of each column: the sum of its shares of the CPUs, the memory and
  // the GPUs of the mix.
  [[nodiscard]] std::vector<double> agent_sizes(const Mix& placed) const;

 private:
  using Capacity = std::array<double, 3>;

  // Returns the shares that one agent of each class has of a cluster with these totals.
  [[nodiscard]] std::vector<Capacity> shares_in(const Mix& totals) const;

  const Offers& offers_;
  std::vector<Capacity> capacities_;                 // Indexed by class of the file.
  std::vector<std::vector<std::uint32_t>> columns_;  // The columns in which each class can grow.
  std::vector<std::uint32_t> groups_;                // The failure domain of each column.
};

}  // namespace meseta::planning
