// follow_change() submits a change to a scheduler of services and waits until the change is
// complete.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

[[nodiscard]] CommandLine with_wait(CommandLine line);
[[nodiscard]] Result<Duration> wait_in(const Flags& flags);

// Submits the change, and prints the scheduler's answer and then the progress. Returns the exit
// status, which is Missed if the change failed, was superseded by another change, or did not
// complete within `wait`.
[[nodiscard]] Result<int> follow_change(SchedulerLink& link, const RequestedChange& asked,
                                        Duration wait);

}  // namespace meseta::cli
