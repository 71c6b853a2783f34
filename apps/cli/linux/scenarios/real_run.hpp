// The backend `linux` of `meseta run`: runs the tasks of a scenario as processes on this computer.
//
// Only the program `meseta` has it, as programs with policies of their own do not link the daemons.
#pragma once

#include "planning/run/backend.hpp"

namespace meseta::cli {

planning::Backend linux_backend();

}  // namespace meseta::cli
