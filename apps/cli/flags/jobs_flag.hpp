// `--jobs` is the number of runs at the same time: by default the cores that this process may use.
#pragma once

#include "cli/flags/flags.hpp"

namespace meseta::cli {

Flag jobs_flag();
[[nodiscard]] Result<unsigned> jobs_of(const Flags& flags);

}  // namespace meseta::cli
