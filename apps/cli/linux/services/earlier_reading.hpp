// The earlier reading of a Compose file is the way in which 0.3.0 read it. That release ignored
// most override files, COMPOSE_FILE and COMPOSE_ENV_FILES.
//
// A deployment that was made in that way gets these inputs at its next `up`, if they work and leave
// its data where they are. Until then its file is deployed alone, and `up` says what is left out.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Reads the file of `meseta up`, of whichever kind, as read_stack_file() does.
[[nodiscard]] Result<StackFile> read_file_to_deploy(const Flags& flags, ServicesFile file);
// Returns the services of a file for `meseta down`. The files that it names need not exist.
[[nodiscard]] Result<services::Stack> read_file_to_take_down(const Flags& flags, ServicesFile file);

}  // namespace meseta::cli
