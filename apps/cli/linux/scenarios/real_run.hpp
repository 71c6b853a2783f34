// This file provides the `linux` backend of `meseta run`, which runs the tasks of a scenario as
// real processes on this machine.
//
// Only the `meseta` program has this backend, because user programs with their own policies do not
// link the daemons.
#pragma once

#include "planning/run/backend.hpp"

namespace meseta::cli {

planning::Backend linux_backend();

}  // namespace meseta::cli
