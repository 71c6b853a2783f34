// A dry run is `meseta up --dry-run`: it prints what a file would change, simulates that on the
// present state of the cluster, and changes nothing.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

[[nodiscard]] CommandLine with_dry_run_flags(CommandLine line);
// Refuses these flags without --dry-run.
[[nodiscard]] Result<void> check_dry_run_flags(const Flags& flags);

// Returns the exit status.
[[nodiscard]] Result<int> dry_run(const Flags& flags, SchedulerLink& link,
                                  const AskedChange& asked);

}  // namespace meseta::cli
