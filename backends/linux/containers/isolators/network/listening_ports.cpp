#include "backends/linux/containers/isolators/network/listening_ports.hpp"

#include <filesystem>
#include <optional>
#include <string>

#include "backends/linux/containers/netlink/tcp_sockets.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Maps the text of a socket's link in /proc/PID/fd, such as `socket:[123]`, to the socket's port.
using PortsBySocket = std::map<std::string, std::uint16_t>;

Result<PortsBySocket> listening_among(const Ranges& ports) {
  const auto sockets = netlink::tcp_sockets(netlink::TcpSocket::State::Listening);
  TRY(sockets);
  PortsBySocket all;
  for (const netlink::TcpSocket& socket : *sockets) {
    if (ports.contains(socket.port))
      all["socket:[" + std::to_string(socket.inode) + "]"] = socket.port;
  }
  return all;
}

// Adds the ports on which the process `pid` listens to `ports`. Errors are ignored, because the
// process can exit at any moment.
void add_ports_of(int pid, const PortsBySocket& listening, std::vector<Range>& ports) {
  std::error_code error;
  std::filesystem::directory_iterator file("/proc/" + std::to_string(pid) + "/fd", error);
  for (; file != std::filesystem::directory_iterator(); file.increment(error)) {
    const auto found = listening.find(std::filesystem::read_symlink(file->path(), error));
    if (found != listening.end()) ports.push_back({found->second, found->second});
  }
}

// Returns the ports on which the descendants of `init` listen. An init adopts its container's
// orphans, so all processes of the container are its descendants.
Ranges ports_below(int init, std::map<int, std::vector<int>>& children,
                   const PortsBySocket& listening) {
  std::vector<Range> ports;
  std::vector<int> left = std::exchange(children[init], {});
  while (!left.empty()) {
    const int pid = left.back();
    left.pop_back();
    add_ports_of(pid, listening, ports);
    for (const int child : std::exchange(children[pid], {})) left.push_back(child);
  }
  return Ranges(std::move(ports));
}

// Returns the ports that are allocated to the container. Returns nothing if the container is not
// watched or its plan cannot be read.
std::optional<Ranges> owned_ports(const InitFolder& folder) {
  const ContainerPlan::Network network = folder.plan().network;
  if (!network.folder.empty() || network.ports.empty()) return std::nullopt;
  return parse_ranges(network.ports).value_or(Ranges());
}

}  // namespace

Result<std::unique_ptr<const Isolator>> ListeningPorts::make(const PortWatchOptions& options) {
  if (options.agent_ports_only && !options.isolated.empty()) {
    return refuse(
        "--check-agent-port-range-only and --container-ports-isolated-range cannot be combined");
  }
  TRY(listening_among(Ranges()));  // Fail early if the kernel does not support socket diagnostics.
  return std::make_unique<ListeningPorts>(options);
}

Result<void> ListeningPorts::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (!plan.network.folder.empty()) return {};
  Ranges owned(container.ports);
  owned.add(Ranges(container.executor_ports));
  plan.network.ports = to_string(owned);
  return {};
}

Ranges ListeningPorts::checked_ports() const {
  if (options_.agent_ports_only) return Ranges(options_.agent_ports);
  return options_.isolated.empty() ? Ranges({{0, UINT16_MAX}}) : Ranges(options_.isolated);
}

// An executor can gain or lose a port during the search, so a port is allowed if the container owns
// it either before or after the search.
Result<ListeningPorts::Violations> ListeningPorts::find_violations(
    const Containers& containers) const {
  std::map<int, Ranges> owned;
  for (const auto& [init, folder] : containers) {
    if (const auto ports = owned_ports(folder)) owned.emplace(init, *ports);
  }
  Violations violations;
  if (owned.empty()) return violations;
  const auto listening = listening_among(checked_ports());
  TRY(listening);
  std::map<int, std::vector<int>> children;
  for (const auto& [pid, process] : read_processes()) children[process.parent].push_back(pid);
  for (const auto& [init, before] : owned) {
    Ranges foreign = ports_below(init, children, *listening);
    foreign.subtract(before);
    if (!foreign.empty()) foreign.subtract(owned_ports(containers.at(init)).value_or(foreign));
    if (foreign.empty()) continue;
    violations[init].message =
        "Container listens on ports that it does not own: " + to_string(foreign);
  }
  return violations;
}

}  // namespace meseta
