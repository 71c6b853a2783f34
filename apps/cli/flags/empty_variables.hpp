// check_empty_variables() is the guard against `MESETA_MASTER=$STAGING` with an unset $STAGING.
//
// An empty variable counts as not set, so the command would reach the default cluster.
#pragma once

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// If nothing else names the cluster, a command that removes, kills or replaces is refused, and
// `meseta up` warns. `flags` has the values of all sources.
[[nodiscard]] Result<void> check_empty_variables(const CommandLine& line, const Flags& flags);
// For a command that knows only later whether it uses a master or a state folder.
[[nodiscard]] Result<void> check_empty_master(const Flags& flags);

}  // namespace meseta::cli
