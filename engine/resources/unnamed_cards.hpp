// without_cards() returns resources whose `gpus` keep their amount but name no cards, so that the
// cards can be chosen again. See Resources::assign_cards().
#pragma once

#include "engine/resources/resources.hpp"

namespace meseta {

[[nodiscard]] inline Resources without_cards(const Resources& resources) {
  if (resources.gpus() == Quantity{}) return resources;
  Resources plain;
  resources.for_each([&](Resource entry) {
    entry.cards = {};
    plain.add(entry);
  });
  return plain;
}

}  // namespace meseta
