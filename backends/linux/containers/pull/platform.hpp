// Platform is the kind of computer that an image is built for, such as `linux/amd64/v3`.
#pragma once

#include <optional>
#include <string>

namespace meseta {

struct Platform {
  std::string os;
  std::string architecture;
  std::string variant;  // Empty: every processor of the architecture.
};

[[nodiscard]] std::string to_string(const Platform& platform);

// With the highest variant that the processor supports.
[[nodiscard]] const Platform& own_platform();

// The higher, the better it suits this computer. None: the processor cannot run it.
[[nodiscard]] std::optional<int> rank_of(const Platform& platform);

}  // namespace meseta
