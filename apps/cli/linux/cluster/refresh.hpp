// A refresh is how a command keeps its table on a terminal up to date, as top(1) does.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag interval_flag();
[[nodiscard]] Flag once_flag();
[[nodiscard]] Result<std::chrono::nanoseconds> refresh_interval(const Flags& flags);
// Whether stdout is a terminal, and --once was not given.
[[nodiscard]] bool refreshes(const Flags& flags);

struct ScreenText {
  std::string body;  // Its last lines are left out if they do not fit.
  std::string footer;
};

// Returns the exit status when stdout fails. A daemon may restart meanwhile, so an error of `next`
// only takes the place of the text.
int keep_refreshing(ScreenText text, std::chrono::nanoseconds interval,
                    const std::function<Result<ScreenText>()>& next);

}  // namespace meseta::cli
