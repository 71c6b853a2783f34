// The flags of `meseta check` that need a command.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> external_flags();

}  // namespace meseta::cli
