// external_flags() returns the flags of `meseta check` that are valid only together with `--
// COMMAND`, which tests an external framework.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> external_flags();

}  // namespace meseta::cli
