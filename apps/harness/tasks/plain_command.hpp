// PlainCommand is a line for the shell whose outcome is known without a shell: `sleep`, `true`,
// `false`, `exit` and `echo`, joined by `;`, `&&` or line breaks.
#pragma once

#include <optional>
#include <string_view>

#include "engine/base/time.hpp"

namespace meseta::harness {

struct PlainCommand {
  static constexpr Duration kRunsMax = days(3'650);

  Duration runs;
  int exit_code = 0;
};

// Returns nothing for any other line, and for one that runs longer than kRunsMax.
[[nodiscard]] std::optional<PlainCommand> read_plain_command(std::string_view line);

}  // namespace meseta::harness
