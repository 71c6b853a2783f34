// NetworkChange carries the changes in the private network to the namespaces' thread.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace meseta {

namespace services {
struct NetworkEntry;
}

struct NetworkChange {
  // Maps an agent's id to the reason why the agent cannot use the private network. An empty reason
  // means that it can.
  std::map<std::string, std::string> agent_problems;
  // Maps PublishedPort::key() to the hostname of a machine on which another program uses that port.
  // An empty hostname means that the port has become free on all machines.
  std::map<std::uint32_t, std::string> used_ports;
  std::optional<std::vector<std::string>> problems;
  std::vector<std::shared_ptr<const services::NetworkEntry>> routed;

  [[nodiscard]] bool empty() const {
    return agent_problems.empty() && used_ports.empty() && !problems && routed.empty();
  }
};

}  // namespace meseta
