// `meseta trace` describes the traces of a scenario, and the jobs that a run generates from them.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command trace_command();

}  // namespace meseta::cli
