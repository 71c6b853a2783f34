// `meseta replay` feeds the events of a recorded run to newly created components, and compares the
// digests.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command replay_command();

}  // namespace meseta::cli
