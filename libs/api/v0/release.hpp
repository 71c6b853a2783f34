// A Release is the oldest Mesos release that a driver may come from. It is only a lower bound,
// because drivers do not report their version.
#pragma once

#include <cstdint>

namespace meseta::api::v0 {

enum class Release : std::uint8_t { From020, From022, From028 };

// Returns the Release of a driver. `oldest` is true if the driver's requests have the format of
// libmesos 0.21 and earlier.
[[nodiscard]] constexpr Release release_of(bool oldest) {
  return oldest ? Release::From020 : Release::From022;
}

}  // namespace meseta::api::v0
