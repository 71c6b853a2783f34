// This file keeps deployments from release 0.3.0 working. That release read a Compose file alone:
// it ignored most override files, COMPOSE_FILE and COMPOSE_ENV_FILES. This is called the "earlier
// reading".
//
// At the next `meseta up`, such a deployment gets these additional inputs if they are valid and
// keep its services on their current data. Otherwise the file is again deployed alone, and `up`
// says which inputs are left out.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Reads the services file or Compose file for `meseta up`, as read_stack_file() does. It falls back
// to the Compose file alone if an existing deployment requires that.
[[nodiscard]] Result<StackFile> read_file_to_deploy(const Flags& flags, ServicesFile file);
// Returns the services that a file defines, for `meseta down`. Other files that the file refers to
// need not exist.
[[nodiscard]] Result<services::Stack> read_file_to_take_down(const Flags& flags, ServicesFile file);

}  // namespace meseta::cli
