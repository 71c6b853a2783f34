#include "model/workload/cards_choice.hpp"

#include <utility>

namespace meseta {

std::optional<CardsChoice> choose_cards(const Cards& free, std::uint32_t count,
                                        std::uint32_t milli) {
  std::optional<Cards> taken = free.tightest(count, milli);
  if (!taken) return std::nullopt;
  CardsChoice choice{*std::move(taken)};
  if (milli == Cards::kMilliMax) return choice;
  for (std::uint32_t card = 0, end = choice.taken.end(); card < end; ++card) {
    if (choice.taken.get(card) != 0 && free.get(card) == Cards::kMilliMax) ++choice.broken;
  }
  return choice;
}

}  // namespace meseta
