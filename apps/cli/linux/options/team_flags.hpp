// This file implements --teams, which isolates teams from each other in a cluster that was set up
// without `meseta init`.
#pragma once

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag teams_flag();

// Applies --teams to `options`. It must be called after all other options have been read. Fails if
// a team could bypass its limits by using the daemon without a credential.
[[nodiscard]] Result<void> add_teams(const Flags& flags, accounts::Server server,
                                     DaemonOptions& options);

}  // namespace meseta::cli
