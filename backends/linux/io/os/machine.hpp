// A machine is the computer that a daemon runs on.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/resources/resources.hpp"

namespace meseta {

// The resources of one of `agents` agents that share this computer equally: all CPUs, the memory
// except 1 GB, the free disk space of `work` except 5 GB, and the ports 31000 to 32000. With less
// than 2 GB of memory or 10 GB of disk it is half of that.
[[nodiscard]] Resources machine_resources(const std::string& work, std::uint32_t agents);

[[nodiscard]] std::string machine_hostname();
// Returns what `hostname --fqdn` prints. It can wait for a name server.
[[nodiscard]] std::string full_hostname();

// The address at which others reach a server that listens on `ip`. For 0.0.0.0 (all addresses) it
// is the first address that is not a loopback address.
[[nodiscard]] std::string reachable_ip(const std::string& ip);
// All its IPv4 addresses, in its byte order.
[[nodiscard]] std::vector<std::uint32_t> machine_ips();
// Returns true if the address is a loopback address, or if a link of this machine has it.
[[nodiscard]] bool is_own_ip(const std::string& ip);
// Returns the address from which this machine would reach the host, or an empty text if it has no
// route. Nothing is sent to the host.
[[nodiscard]] std::string ip_towards(const std::string& host);

// Raises the limit of open files and sockets of this process to its maximum.
void raise_file_limit();
[[nodiscard]] std::size_t file_limit();

}  // namespace meseta
