// Security flags: authentication and TLS, of daemons and of their clients.
//
// They have the names of Mesos.
#pragma once

#include "backends/linux/daemon/process/daemon.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// The line with the security flags added that a master, an agent, or a mere client has.
[[nodiscard]] CommandLine with_master_security(CommandLine line);
// For a process with agents: which clients may run programs through their operator API.
[[nodiscard]] CommandLine with_container_access(CommandLine line);
[[nodiscard]] CommandLine with_agent_security(CommandLine line);
[[nodiscard]] CommandLine with_client_security(CommandLine line);

// --insecure, --allowed-hosts and --allowed-origins.
[[nodiscard]] std::vector<Flag> exposure_flags();
[[nodiscard]] Result<void> read_known_sites(const Flags& flags, KnownSites& sites);

// The credential and the TLS settings with which to connect to a daemon.
[[nodiscard]] Result<Caller> caller_of(const Flags& flags);

// Refuses a daemon that other computers can reach if it does not authenticate its clients.
[[nodiscard]] Result<void> read_security(const Flags& flags, Daemon::Options& options);

}  // namespace meseta::cli
