// `meseta plan` and its questions: fit, size, drain and compact. docs/planning/questions.md has the
// method of each.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command plan_command();
Command plan_fit_command();
Command plan_size_command();
Command plan_drain_command();
Command plan_compact_command();

}  // namespace meseta::cli
