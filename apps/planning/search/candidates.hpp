// Candidates is the agents among which a search chooses, in columns of similar ones.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "planning/search/covering.hpp"
#include "planning/search/supplies.hpp"

namespace meseta::planning {

struct Candidates {
  struct Options {
    Selection fixed;                      // They are in each selection, and cost nothing.
    std::vector<std::uint32_t> optional;  // Those that are better to have are first.
    std::vector<std::int64_t> prices;     // By class.
    bool singly = false;                  // Each agent has its own column.
    std::uint64_t tolerated = 0;          // See supplies_of().
  };

  // All of them must be in the cluster.
  Candidates(const Arrangement& cluster, const Reach& reach, const Survival& survival,
             const Options& options);

  // With the first agents of each column, as far as it has enough.
  [[nodiscard]] Selection selection_of(const Mix& mix) const;
  [[nodiscard]] Mix mix_of(const Selection& chosen) const;

  Selection fixed;
  std::vector<std::uint32_t> optional;
  std::vector<std::vector<std::uint32_t>> columns;
  std::vector<std::uint32_t> column_of;  // By agent, or kNowhere.
  std::vector<Supply> supplies;          // Those of which the fixed agents have too little.
  Covering covering;
};

}  // namespace meseta::planning
