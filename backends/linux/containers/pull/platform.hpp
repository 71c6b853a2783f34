// A Platform is the operating system and processor that an image is built for, such as
// `linux/amd64/v3`.
#pragma once

#include <optional>
#include <string>

namespace meseta {

struct Platform {
  std::string os;
  std::string architecture;
  // The processor variant, such as `v3`. If empty, any processor of the architecture will do.
  std::string variant;
};

[[nodiscard]] std::string to_string(const Platform& platform);

// Returns this machine's platform, with the highest variant that its processor supports.
[[nodiscard]] const Platform& own_platform();

// Returns how well `platform` suits this machine, where a higher number is better. Returns nothing
// if this machine cannot run it.
[[nodiscard]] std::optional<int> rank_of(const Platform& platform);

}  // namespace meseta
