// check_empty_variables() protects against a mistake such as `MESETA_MASTER=$STAGING` where
// $STAGING is not set.
//
// An empty environment variable counts as not set, so without this check the command would act on
// the default cluster.
#pragma once

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Checks whether a variable that selects the cluster, namespace or state folder is set but empty,
// with no flag to replace it. In that case, returns an error for a subcommand that removes, kills
// or replaces something, and only prints a warning for `meseta up`. `flags` must already contain
// the values from the environment and the configuration file.
[[nodiscard]] Result<void> check_empty_variables(const CommandLine& line, const Flags& flags);
// Returns an error if --master is not set and MESETA_MASTER, MESOS_MASTER or MESETA_CONFIG is set
// but empty. A command calls this itself if it finds out only later whether it uses a master or a
// state folder.
[[nodiscard]] Result<void> check_empty_master(const Flags& flags);

}  // namespace meseta::cli
