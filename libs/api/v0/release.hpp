// A Release is the earliest release of Mesos that a driver can be of. Drivers do not tell theirs.
#pragma once

#include <cstdint>

namespace meseta::api::v0 {

enum class Release : std::uint8_t { From020, From022, From028 };

// `oldest`: its requests have the form of libmesos 0.21 and earlier.
[[nodiscard]] constexpr Release release_of(bool oldest) {
  return oldest ? Release::From020 : Release::From022;
}

}  // namespace meseta::api::v0
