// These functions derive from a daemon's options how others reach the daemon: its names, its
// address, and the clients that its port admits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "backends/linux/daemon/process/daemon_options.hpp"

namespace meseta {

[[nodiscard]] std::string advertised_ip(const DaemonOptions& options);
[[nodiscard]] std::uint16_t advertised_port(const DaemonOptions& options);
[[nodiscard]] std::string agent_name(const DaemonOptions& options);
[[nodiscard]] std::string master_name(const DaemonOptions& options);
// Returns the host names and web origins from which the daemon accepts requests. `masters` is the
// comma-separated list of the addresses of remote masters.
[[nodiscard]] KnownSites sites_of(const DaemonOptions& options, std::uint16_t port,
                                  const std::string& masters);
[[nodiscard]] std::size_t connections_max(const DaemonOptions& options);

}  // namespace meseta
