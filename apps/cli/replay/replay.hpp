// `meseta replay`: gives the events of a recorded run to new components.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command replay_command();

}  // namespace meseta::cli
