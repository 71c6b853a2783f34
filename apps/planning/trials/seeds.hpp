// Seeds is the range of seeds that is given with `--seeds A..B` or `--seeds N`.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta::planning {

inline constexpr std::uint64_t kSeedMax = UINT64_MAX - 1;

struct Seeds {
  std::uint64_t first = 1;
  std::uint64_t last = 1;

  [[nodiscard]] std::uint64_t count() const { return last - first + 1; }
};

[[nodiscard]] Result<Seeds> parse_seeds(const std::string& text,
                                        std::uint64_t count_max = UINT64_MAX);

}  // namespace meseta::planning
