// Demand describes what one task needs from the agent that runs it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct Demand {
  Resources resources;      // All resources except GPUs, which are given by `cards`.
  std::uint32_t cards = 0;  // The number of distinct GPU cards that the task needs.
  // The part of each card that the task needs, in thousandths, up to 1000. It is 0 if `cards` is 0.
  std::uint32_t card_milli = 0;
  // The GPU models that the task can use, sorted. If empty, any model is accepted.
  std::vector<Text> models;
  std::optional<Priority> priority = {};  // If unset, the framework's priority applies.
  // The name of the task's placement rules. If empty, the framework's rules apply.
  Text rules = {};

  friend bool operator==(const Demand&, const Demand&) = default;
};

}  // namespace meseta
