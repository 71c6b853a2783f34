// without_cards() leaves the choice of GPU cards open again. See Resources::assign_cards().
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
