// These functions describe the machine on which a daemon runs: its resources, names, addresses and
// limits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/resources/resources.hpp"

namespace meseta {

// Returns the resources of one agent when `agents` agents share this machine. The agents get equal
// shares of all CPUs, of the memory minus 1 GB, and of the free disk space of `work` minus 5 GB.
// With less than 2 GB of memory or 10 GB of free disk space, they share half of it instead. Each
// agent gets the ports 31000 to 32000.
[[nodiscard]] Resources machine_resources(const std::string& work, std::uint32_t agents);

[[nodiscard]] std::string machine_hostname();
// Returns the name that `hostname --fqdn` prints. The call may block on a DNS lookup.
[[nodiscard]] std::string full_hostname();

// Returns the address at which other machines reach a server that listens on `ip`. For 0.0.0.0 (all
// addresses), this is the machine's first non-loopback address, or 127.0.0.1 if it has none.
[[nodiscard]] std::string reachable_ip(const std::string& ip);
// Returns all IPv4 addresses of this machine, in host byte order.
[[nodiscard]] std::vector<std::uint32_t> machine_ips();
// Returns true if `ip` is a loopback address, or belongs to a network interface of this machine.
[[nodiscard]] bool is_own_ip(const std::string& ip);
// Returns the address from which this machine would reach the host, or an empty text if it has no
// route. Nothing is sent to the host.
[[nodiscard]] std::string ip_towards(const std::string& host);

// Raises this process's limit on open files and sockets to the hard limit.
void raise_file_limit();
[[nodiscard]] std::size_t file_limit();

}  // namespace meseta
