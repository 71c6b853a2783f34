// This file implements `meseta up --dry-run`. It prints what a services file would change, and
// simulates the change on the current state of the cluster without applying it.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

[[nodiscard]] CommandLine with_dry_run_flags(CommandLine line);
// Fails if a flag that applies only to dry runs is given without --dry-run.
[[nodiscard]] Result<void> check_dry_run_flags(const Flags& flags);

// Previews and simulates the change `asked`, prints the report, and returns the exit status.
[[nodiscard]] Result<int> dry_run(const Flags& flags, SchedulerLink& link,
                                  const RequestedChange& asked);

}  // namespace meseta::cli
