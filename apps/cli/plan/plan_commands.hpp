// These are `meseta plan` and its subcommands, which are called questions: fit, size, drain,
// compact, shrink and buy. docs/planning describes how each question is answered.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command plan_command();
Command plan_fit_command();
Command plan_size_command();
Command plan_drain_command();
Command plan_compact_command();
Command plan_shrink_command();
Command plan_buy_command();

}  // namespace meseta::cli
