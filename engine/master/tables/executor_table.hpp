// ExecutorTable is the master's table of running executors.
#pragma once

#include <cstdint>
#include <utility>

#include "engine/base/ref.hpp"
#include "engine/base/slots.hpp"
#include "engine/event/executor_info.hpp"
#include "engine/master/tables/list.hpp"

namespace meseta {

struct ExecutorRecord {
  Ref<ExecutorInfo> info;
  Slot agent = kNoSlot;
  Slot framework = kNoSlot;
  std::uint16_t role = 0;  // The role of its resources, as an index into FrameworkRecord::roles.
  // A temporary flag during an agent's reregistration. It is true if the agent has reported this
  // executor.
  bool seen = false;
  Link of_agent;
  Link of_framework;
};

using ExecutorTable = Slots<ExecutorRecord>;

}  // namespace meseta
