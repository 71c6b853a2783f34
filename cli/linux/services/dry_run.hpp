// A dry run is `meseta up --dry-run`: it prints what a file would change, and changes nothing.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Returns the exit status.
[[nodiscard]] Result<int> dry_run(SchedulerLink& link, const AskedChange& asked);

}  // namespace meseta::cli
