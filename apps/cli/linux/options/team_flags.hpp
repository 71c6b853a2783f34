// Team flags: --teams keeps teams apart in a cluster that was set up by hand.
#pragma once

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag teams_flag();

// After all other options. It refuses a daemon that a team could use without its credential.
[[nodiscard]] Result<void> add_teams(const Flags& flags, accounts::Server server,
                                     DaemonOptions& options);

}  // namespace meseta::cli
