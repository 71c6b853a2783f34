// This file defines and reads the authentication and TLS flags of daemons and their clients.
//
// The flags have the same names as in Mesos.
#pragma once

#include "backends/linux/daemon/process/daemon.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// with_master_security(), with_agent_security() and with_client_security() return `line` with the
// security flags of a master, an agent or a client added.
[[nodiscard]] CommandLine with_master_security(CommandLine line);
// Returns `line` with the flags added that decide which clients may run programs through an agent's
// operator API. It is for processes that run agents.
[[nodiscard]] CommandLine with_container_access(CommandLine line);
[[nodiscard]] CommandLine with_agent_security(CommandLine line);
[[nodiscard]] CommandLine with_client_security(CommandLine line);

// Returns the definitions of --insecure, --allowed-hosts and --allowed-origins.
[[nodiscard]] std::vector<Flag> exposure_flags();
[[nodiscard]] Result<void> read_known_sites(const Flags& flags, KnownSites& sites);

// Returns the credential and the TLS settings that the flags give for connecting to a daemon.
[[nodiscard]] Result<Caller> caller_of(const Flags& flags);

// Reads a daemon's security flags into `options`. Fails if other machines could connect to the
// daemon without authentication, unless --insecure is given.
[[nodiscard]] Result<void> read_security(const Flags& flags, Daemon::Options& options);

}  // namespace meseta::cli
