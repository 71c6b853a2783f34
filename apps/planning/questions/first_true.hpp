// first_true() finds the first index at which a condition holds, and tests the condition as few
// times as possible.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "engine/base/result.hpp"

namespace meseta::planning {

using IndexTest = std::function<Result<bool>(std::int64_t index)>;

// Returns an index from 0 to `last` that passes `test` and is either 0 or preceded by an index that
// fails. Returns `last` + 1 if the index `last` fails. The search moves away from `guess` in
// doubling steps, and then bisects. Without a guess, it tests `last` and then bisects. No index is
// tested twice.
[[nodiscard]] Result<std::int64_t> first_true(std::int64_t last, std::optional<std::int64_t> guess,
                                              const IndexTest& test);

}  // namespace meseta::planning
