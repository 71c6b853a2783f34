// This file lets a command redraw its table on a terminal at regular intervals, as top(1) does.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag interval_flag();
[[nodiscard]] Flag once_flag();
[[nodiscard]] Result<std::chrono::nanoseconds> refresh_interval(const Flags& flags);
// Returns true if the output should be redrawn periodically, which is when stdout is a terminal and
// --once was not given.
[[nodiscard]] bool refreshes(const Flags& flags);

struct ScreenText {
  std::string body;  // The main text. Its last lines are cut off if it does not fit on the screen.
  std::string footer;
};

// Shows `text`, and then redraws the screen with the result of `next` after each `interval`. If
// `next` fails, the error is shown instead and the loop continues, because the daemon may only be
// restarting. The function returns, with an exit status, only when writing to stdout fails.
int keep_refreshing(ScreenText text, std::chrono::nanoseconds interval,
                    const std::function<Result<ScreenText>()>& next);

}  // namespace meseta::cli
