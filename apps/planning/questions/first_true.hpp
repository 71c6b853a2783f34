// first_true() finds where a condition begins to hold, with few tests.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "engine/base/result.hpp"

namespace meseta::planning {

using IndexTest = std::function<Result<bool>(std::int64_t index)>;

// An index from 0 to `last` that passed the test, while the one before it failed or does not exist.
// `last` + 1 if the last one failed. The search leaves `guess` in steps that double, and then
// halves the rest. Without a guess it tests `last`, and then halves. No index is tested twice.
[[nodiscard]] Result<std::int64_t> first_true(std::int64_t last, std::optional<std::int64_t> guess,
                                              const IndexTest& test);

}  // namespace meseta::planning
