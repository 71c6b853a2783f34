// A Binding ties an instance to one agent. A service has bindings if it has `order: stop_first` and
// mounts a writable folder of the agent. That folder holds the instance's data, so every
// replacement of the instance must run on the same agent.
#pragma once

#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

struct Binding {
  std::uint32_t index = 0;
  // The latest id of the agent at `hostname`. The id can change while the folder remains on the
  // machine.
  AgentId agent;
  std::string hostname;
  std::string place;
  // The ports of the latest instance. The next instance takes the same ports if they are free.
  std::vector<Port> ports;
  // True if a program may have started on the agent. Until then, the binding can move to another
  // agent.
  bool used = false;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.agent, self.hostname, self.place, self.ports, self.used);
  }
};

}  // namespace meseta::services
