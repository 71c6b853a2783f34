// A Binding is the agent of an instance whose service has `order: stop_first` and a writable folder
// of the agent. The folder has the instance's data, so its successors run there too.
#pragma once

#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

struct Binding {
  std::uint32_t index = 0;
  AgentId agent;  // The latest one of this hostname. The folder outlasts the id of an agent.
  std::string hostname;
  std::string place;
  std::vector<Port> ports;  // Of its latest instance. The next one takes them if they are free.
  bool used = false;        // A program may have started there. Until then it can move.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.agent, self.hostname, self.place, self.ports, self.used);
  }
};

}  // namespace meseta::services
