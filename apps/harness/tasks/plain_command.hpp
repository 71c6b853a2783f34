// PlainCommand is the running time and exit code of a shell command that is simple enough to
// predict without running it. Such a command consists of `sleep`, `true`, `false`, `exit` and
// `echo`, joined by `;`, `&&` or line breaks.
#pragma once

#include <optional>
#include <string_view>

#include "engine/base/time.hpp"

namespace meseta::harness {

struct PlainCommand {
  static constexpr Duration kRunTimeMax = days(3'650);

  Duration run_time;
  int exit_code = 0;
};

// Predicts the running time and exit code of a shell command. Returns nothing if the command uses
// anything other than `sleep`, `true`, `false`, `exit` and `echo`, or if it runs longer than
// kRunTimeMax.
[[nodiscard]] std::optional<PlainCommand> read_plain_command(std::string_view line);

}  // namespace meseta::harness
