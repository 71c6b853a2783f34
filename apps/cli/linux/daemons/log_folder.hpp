// The log folder is where a daemon keeps a copy of its log: the flag --log-dir.
#pragma once

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag log_dir_flag();

// Opens DIR/meseta-COMMAND.log as the log file of this process, if the flag is given.
[[nodiscard]] Result<void> open_log_in(const Flags& flags, const CommandLine& line);

}  // namespace meseta::cli
