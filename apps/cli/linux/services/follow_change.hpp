// follow_change() is the part of a command that asks for a change, and waits until it is complete.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

[[nodiscard]] CommandLine with_wait(CommandLine line);
[[nodiscard]] Result<Duration> wait_in(const Flags& flags);

// Prints the answer, and then the progress. Returns the exit status: Missed if the change has
// failed or was overtaken, or if the time to `wait` is over.
[[nodiscard]] Result<int> follow_change(SchedulerLink& link, const AskedChange& asked,
                                        Duration wait);

}  // namespace meseta::cli
