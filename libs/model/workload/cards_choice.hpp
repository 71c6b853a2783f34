// choose_cards() selects GPU cards of one agent for a task.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/resources/cards.hpp"

namespace meseta {

struct CardsChoice {
  Cards taken;
  // The number of previously unused cards that the choice leaves partly used.
  std::uint32_t broken = 0;
};

// Chooses `count` cards from `free` and takes `milli` thousandths of each. Among the cards that
// have enough free capacity, prefers those with the least, and then those with the lowest number.
// Returns nullopt if there are not enough such cards.
[[nodiscard]] std::optional<CardsChoice> choose_cards(const Cards& free, std::uint32_t count,
                                                      std::uint32_t milli);

}  // namespace meseta
