// The external flags are those that `meseta check` takes only together with a command.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> external_flags();

}  // namespace meseta::cli
