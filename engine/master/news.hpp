// MasterNews describes one change to a master's agents, frameworks or tasks, for observers of the
// master.
//
// Observers cannot derive all changes from the master's messages, because nothing is sent to a
// disconnected framework. News is recorded only on request (Master::keep_news), and no decision
// depends on it.
#pragma once

#include <cstdint>

#include "engine/event/info.hpp"

namespace meseta {

struct MasterNews {
  enum class Kind : std::uint8_t {
    TaskAdded,
    TaskUpdated,
    AgentAdded,
    AgentRemoved,
    FrameworkAdded,
    FrameworkUpdated,
    FrameworkRemoved,
  };
  Kind kind = Kind::TaskAdded;
  bool connected = false;  // For news about a framework, true if the framework has a session.
  // The agent's description for news about an agent, and null otherwise.
  Ref<AgentInfo> agent = nullptr;
  // The framework's description for news about a framework or a task, and null otherwise.
  Ref<FrameworkInfo> framework = nullptr;
  // The task's description for news about a task, and null otherwise.
  Ref<TaskInfo> task = nullptr;
  // The task's status. For news about an agent or a framework, only the id fields are set.
  StatusUpdate status;
};

}  // namespace meseta
