// driver_uuid() is the uuid of an agent's update as a scheduler driver gets it, and the way back.
//
// With verbose logs libmesos aborts for a uuid without a valid version. An agent's uuid has a hash
// in that place. Those four bits change places with the highest of its counter, which are 0 and
// become version 4.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"

namespace meseta::api::v0 {

[[nodiscard]] constexpr Uuid driver_uuid(Uuid id) {
  constexpr unsigned kVersionAt = 12;
  constexpr unsigned kUnusedAt = 36;
  const std::uint64_t change = ((id.high >> kVersionAt) ^ (id.low >> kUnusedAt) ^ 4U) & 0xfU;
  return {id.high ^ (change << kVersionAt), id.low ^ (change << kUnusedAt)};
}

}  // namespace meseta::api::v0
