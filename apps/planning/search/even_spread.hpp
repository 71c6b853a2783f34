// EvenSpread distributes new agents over sites, such as racks, so that all failure domains have
// about the same capacity. This minimizes the capacity that is lost with the largest domain.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "planning/search/offers.hpp"

namespace meseta::planning {

class EvenSpread {
 public:
  // `offers` must outlive this object.
  explicit EvenSpread(const Offers& offers);

  // Distributes `totals`, the number of agents of each class, over the sites. Returns the number of
  // agents for each entry of Offers::columns, or nullopt if the sites do not have enough free
  // places.
  [[nodiscard]] std::optional<Mix> place(const Mix& totals) const;
  // Returns, for each entry of Offers::columns, the size of one agent. The size is the sum of the
  // agent's shares of all CPUs, all memory and all GPUs in the mix `placed`.
  [[nodiscard]] std::vector<double> agent_sizes(const Mix& placed) const;

 private:
  using Capacity = std::array<double, 3>;

  // Returns, for each class, the share of the CPUs, memory and GPUs that one agent has in a cluster
  // with `totals` agents per class.
  [[nodiscard]] std::vector<Capacity> shares_in(const Mix& totals) const;

  const Offers& offers_;
  // The CPUs, memory and GPUs of one agent, for each class in the scenario file.
  std::vector<Capacity> capacities_;
  // For each class, the indices in Offers::columns to which new agents of the class can be added.
  std::vector<std::vector<std::uint32_t>> columns_;
  // For each entry of Offers::columns, the id of its failure domain.
  std::vector<std::uint32_t> groups_;
};

}  // namespace meseta::planning
