// The address of a daemon is how others reach it: its names, and the clients that its port admits.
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
// `masters`: the addresses of the remote ones.
[[nodiscard]] KnownSites sites_of(const DaemonOptions& options, std::uint16_t port,
                                  const std::string& masters);
[[nodiscard]] std::size_t connections_max(const DaemonOptions& options);

}  // namespace meseta
