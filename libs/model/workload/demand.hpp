// Demand is what one task needs of one agent.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct Demand {
  Resources resources;           // Without gpus, see `cards`.
  std::uint32_t cards = 0;       // Number of different GPU cards.
  std::uint32_t card_milli = 0;  // Thousandths of each card, at most 1000. 0 without cards.
  std::vector<Text> models;      // Models that the task can use, sorted. Empty: any.
  std::optional<Priority> priority = {};  // Without: that of the framework.
  Text rules = {};  // The name of its placement rules. Empty: those of the framework.

  friend bool operator==(const Demand&, const Demand&) = default;
};

}  // namespace meseta
