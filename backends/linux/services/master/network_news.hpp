// NetworkNews is what has changed in the private network, for the thread of the namespaces.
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

struct NetworkNews {
  std::map<std::string, std::string> obstacles;  // By the id of the agent. Empty: it has none.
  // By PublishedPort::key(): a machine where a program uses it. Empty: there is none any more.
  std::map<std::uint32_t, std::string> used_ports;
  std::optional<std::vector<std::string>> problems;
  std::vector<std::shared_ptr<const services::NetworkEntry>> routed;

  [[nodiscard]] bool empty() const {
    return obstacles.empty() && used_ports.empty() && !problems && routed.empty();
  }
};

}  // namespace meseta
