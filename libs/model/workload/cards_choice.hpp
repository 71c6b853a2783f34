// choose_cards() selects GPU cards of one agent for a task.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/resources/cards.hpp"

namespace meseta {

struct CardsChoice {
  Cards taken;
  std::uint32_t broken = 0;  // Number of unused cards of which only a part is taken.
};

// Takes `milli` thousandths of each of `count` cards. Prefers the cards with the least free that is
// enough, then those with the lowest number. No value if there are not enough cards.
[[nodiscard]] std::optional<CardsChoice> choose_cards(const Cards& free, std::uint32_t count,
                                                      std::uint32_t milli);

}  // namespace meseta
