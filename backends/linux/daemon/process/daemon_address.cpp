#include "backends/linux/daemon/process/daemon_address.hpp"

#include <algorithm>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/machine.hpp"

namespace meseta {

std::string advertised_ip(const DaemonOptions& options) {
  return options.advertise_ip.empty() ? reachable_ip(options.ip) : options.advertise_ip;
}

std::uint16_t advertised_port(const DaemonOptions& options) {
  return options.advertise_port == 0 ? options.port : options.advertise_port;
}

std::string agent_name(const DaemonOptions& options) {
  if (!options.hostname.empty()) return options.hostname;
  return options.advertise_ip.empty() ? machine_hostname() : options.advertise_ip;
}

// Returns the master's host name. Frameworks connect to this name, so it must be resolvable.
std::string master_name(const DaemonOptions& options) {
  if (!options.hostname.empty()) return options.hostname;
  if (!options.advertise_ip.empty()) return options.advertise_ip;
  return options.ip == "0.0.0.0" ? machine_hostname() : options.ip;
}

KnownSites sites_of(const DaemonOptions& options, std::uint16_t port, const std::string& masters) {
  KnownSites sites = options.security.sites;
  // Accept any host name if other machines can connect, because they may use names that this
  // machine does not know. Also accept any name with TLS, where the browser verifies the name
  // itself.
  const bool tls = options.security.caller.tls != nullptr;
  if (sites.hosts.empty() && (tls || !options.ip.starts_with("127."))) sites.hosts = {"*"};
  sites.hosts.insert(sites.hosts.end(),
                     {master_name(options), machine_hostname(), reachable_ip(options.ip)});
  if (options.ip == "0.0.0.0") sites.hosts.emplace_back("localhost");
  // Allow requests from the Mesos web interface. It calls the agents directly, and calls its master
  // under the name that the master advertises.
  const std::string scheme = tls ? "https" : "http";
  for (const std::string& name : {master_name(options), advertised_ip(options)}) {
    sites.add_daemon(scheme, name, std::to_string(advertised_port(options)));
  }
  for (const std::string& name : sites.hosts) sites.add_daemon(scheme, name, std::to_string(port));
  for (const auto& master : parse_addresses(masters).value_or(std::vector<std::string>())) {
    const std::size_t colon = master.rfind(':');
    if (is_address(master))
      sites.add_daemon(scheme, master.substr(0, colon), master.substr(colon + 1));
  }
  return sites;
}

// Returns the maximum number of incoming connections, given the limit on open files. A daemon that
// runs tasks leaves half of its file descriptors for the tasks.
std::size_t connections_max(const DaemonOptions& options) {
  // The file descriptors that are left for spare connections, the store, logs and so on.
  constexpr std::size_t kOtherFiles = 1'024;
  const std::size_t files = file_limit();
  const std::size_t links =
      options.v0.enabled ? std::min<std::size_t>(options.v0.connections_max, files / 4) : 0;
  const bool runs_tasks = options.agents > 0 || !options.infos.empty();
  const std::size_t others = runs_tasks ? files / 2 : std::min(files / 2, kOtherFiles + links);
  return std::clamp<std::size_t>(files - others, 1, options.connections_max);
}

}  // namespace meseta
