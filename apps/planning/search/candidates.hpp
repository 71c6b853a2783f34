// Candidates holds the agents among which a search chooses. Similar agents are grouped into
// columns, and each column is one variable of the integer program in `covering`.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "planning/search/covering.hpp"
#include "planning/search/supplies.hpp"

namespace meseta::planning {

struct Candidates {
  struct Options {
    Selection fixed;  // The agents that are part of every selection. Their price is not counted.
    // The agents that the search may choose or omit, with the preferred agents first.
    std::vector<std::uint32_t> optional;
    std::vector<std::int64_t> prices;  // The price of one agent of each class.
    bool column_per_agent = false;     // If true, each optional agent gets a column of its own.
    // The number of tasks that may be left unplaced. See supplies_of().
    std::uint64_t unplaced_max = 0;
  };

  // All fixed and optional agents must currently be present in `cluster`.
  Candidates(const Arrangement& cluster, const EligibleAgents& reach,
             const DomainLossCheck& survival, const Options& options);

  // Returns the fixed agents plus the first `mix[j]` agents of each column j. A column that has
  // fewer agents contributes all of them.
  [[nodiscard]] Selection selection_of(const Mix& mix) const;
  [[nodiscard]] Mix mix_of(const Selection& chosen) const;

  Selection fixed;
  std::vector<std::uint32_t> optional;
  std::vector<std::vector<std::uint32_t>> columns;
  // For each agent, the index of its column, or kNowhere if the agent is not optional.
  std::vector<std::uint32_t> column_of;
  // The capacity requirements that the fixed agents alone do not satisfy.
  std::vector<Supply> supplies;
  Covering covering;
};

}  // namespace meseta::planning
