// driver_uuid() converts the uuid of an agent's status update into the uuid that a v0 scheduler
// driver receives. Applying it again restores the original uuid.
//
// With verbose logging, libmesos aborts if a uuid has no valid version. An agent's uuid has a hash
// in the four version bits. The function swaps these bits with the highest four bits of the uuid's
// counter, which are 0, and turns that 0 into version 4.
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
