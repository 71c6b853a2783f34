// Hook is the interface of modules that change tasks and agents on their way, or watch them.
//
// Each decorator changes its last argument. Hooks are called in the order of --hooks, and each sees
// the changes of those before it. The changes of a call that fails are dropped, and the next hook
// is called. All calls are made in the daemon's main thread, which waits for them.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "engine/resources/attributes.hpp"
#include "engine/resources/resources.hpp"
#include "modules/named_values.hpp"

namespace meseta {

struct HookTask {
  std::string id;  // For the process of a custom executor, the id of that executor.
  std::string framework_id;
  std::string framework_name;
  std::string principal;  // Of the framework. Empty: it has none.
  std::string role;
  std::string user;
  std::string agent_id;
  NamedValues labels;  // In task_labels() as the framework has set them, later as hooks have.
};

struct HookAgent {
  std::string id;  // Empty while it starts.
  std::string hostname;
};

class Hook {
 public:
  Hook() = default;
  Hook(const Hook&) = delete;
  Hook& operator=(const Hook&) = delete;
  virtual ~Hook() = default;

  // In the master, when a framework launches a task. The task is validated afterwards, so its
  // resources must fit into the offers.
  virtual Result<void> task_labels(const HookTask& /*task*/, NamedValues& /*labels*/) { return {}; }
  virtual Result<void> task_resources(const HookTask& /*task*/, Resources& /*resources*/) {
    return {};
  }
  // In the master, when it marks an agent as unreachable or gone.
  virtual Result<void> agent_lost(const HookAgent& /*agent*/) { return {}; }

  // In the agent, before it starts a command or a custom executor. These are the variables that the
  // command sets. They take precedence over those of the agent.
  virtual Result<void> task_environment(const HookTask& /*task*/, NamedValues& /*variables*/) {
    return {};
  }
  // In the agent, when it starts.
  virtual Result<void> agent_resources(const HookAgent& /*agent*/, Resources& /*resources*/) {
    return {};
  }
  virtual Result<void> agent_attributes(const HookAgent& /*agent*/, Attributes& /*attributes*/) {
    return {};
  }
};

}  // namespace meseta
