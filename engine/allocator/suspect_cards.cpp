#include "engine/allocator/suspect_cards.hpp"

#include <algorithm>

namespace meseta {

void SuspectCards::note_failure(const Cards& cards) {
  note_start(cards);
  for (std::uint32_t card = 0; card < cards.end(); ++card) {
    if (cards.get(card) > 0) order_.push_back(card);
  }
}

void SuspectCards::note_start(const Cards& cards) {
  std::erase_if(order_, [&](std::uint32_t card) { return cards.get(card) > 0; });
}

bool SuspectCards::has_any(const Cards& cards) const {
  return std::ranges::any_of(order_, [&](std::uint32_t card) { return cards.get(card) > 0; });
}

Resources SuspectCards::with_oldest(std::size_t count, const Resources& free) const {
  Cards avoided;
  for (std::size_t i = count; i < order_.size(); ++i) avoided.set(order_[i], Cards::kMilliMax);
  Resources part;
  free.for_each([&](Resource entry) {
    if (!entry.cards.empty()) {
      entry.cards.subtract(avoided);
      entry.scalar = entry.cards.total();
    }
    part.add(entry);
  });
  return part;
}

}  // namespace meseta
