// MasterNews is one change of a master's agents, frameworks or tasks, for observers.
//
// Messages do not show all changes: nothing is sent to a framework that is disconnected. News are
// kept only on request (Master::keep_news), and no decision depends on them.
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
  bool connected = false;                  // The framework has a session.
  Ref<AgentInfo> agent = nullptr;          // Null unless it is about an agent.
  Ref<FrameworkInfo> framework = nullptr;  // Null if it is about an agent.
  Ref<TaskInfo> task = nullptr;            // Null unless it is about a task.
  StatusUpdate status;                     // Only the ids are set unless it is about a task.
};

}  // namespace meseta
