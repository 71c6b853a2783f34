// `--jobs` is the flag for the number of simulations that run in parallel. The default is the
// number of cores that this process may use.
#pragma once

#include "cli/flags/flags.hpp"

namespace meseta::cli {

Flag jobs_flag();
[[nodiscard]] Result<unsigned> jobs_of(const Flags& flags);

}  // namespace meseta::cli
