// This file implements --log-dir, which names the folder where a daemon keeps a copy of its log.
#pragma once

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag log_dir_flag();

// If --log-dir is given, opens the file meseta-COMMAND.log in that folder as the log file of this
// process.
[[nodiscard]] Result<void> open_log_in(const Flags& flags, const CommandLine& line);

}  // namespace meseta::cli
