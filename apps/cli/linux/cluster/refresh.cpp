#include "cli/linux/cluster/refresh.hpp"

#include <thread>

#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

Flag interval_flag() {
  return {.name = "interval",
          .value = std::string(kDuration),
          .help = "Interval between samples.",
          .range = "100ms to 1h",
          .standard = "1s"};
}

Flag once_flag() { return {.name = "once", .help = "Print the table once, even on a terminal."}; }

Result<std::chrono::nanoseconds> refresh_interval(const Flags& flags) {
  const auto interval = duration_in(flags, "interval", interval_flag().standard, {"100ms", "1h"});
  TRY(interval);
  return std::chrono::nanoseconds(interval->ns);
}

bool refreshes(const Flags& flags) { return terminal().out && !flags.has("once"); }

int keep_refreshing(ScreenText text, std::chrono::nanoseconds interval,
                    const std::function<Result<ScreenText>()>& next) {
  while (print_out(redrawn_screen(text.body, text.footer), Met) == Met) {
    std::this_thread::sleep_for(interval);
    const auto read = next();
    text = read ? *read : ScreenText{.footer = read.error().message + "\n"};
  }
  return BadInput;
}

}  // namespace meseta::cli
