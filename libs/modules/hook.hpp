// Hook is the interface of modules that observe or modify tasks as they are launched and agents as
// they start.
//
// A function whose last argument is a non-const reference may modify that argument. Hooks are
// called in the order of --hooks, and each hook sees the changes of the earlier hooks. If a call
// fails, its changes are discarded and the next hook is called. All calls run in the daemon's main
// thread and block it.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "engine/resources/attributes.hpp"
#include "engine/resources/resources.hpp"
#include "modules/named_values.hpp"

namespace meseta {

struct HookTask {
  // The id of the task. If the process to start is a custom executor, this is the executor's id.
  std::string id;
  std::string framework_id;
  std::string framework_name;
  std::string principal;  // The framework's principal, or empty if it has none.
  std::string role;
  std::string user;
  std::string agent_id;
  // The task's labels. In task_labels() they are as the framework set them. In later calls they
  // include the changes of the hooks.
  NamedValues labels;
};

struct HookAgent {
  std::string id;  // Empty while the agent is starting.
  std::string hostname;
};

class Hook {
 public:
  Hook() = default;
  Hook(const Hook&) = delete;
  Hook& operator=(const Hook&) = delete;
  virtual ~Hook() = default;

  // task_labels() and task_resources() are called in the master when a framework launches a task.
  // The task is validated afterwards, so the changed resources must still fit into the offers.
  virtual Result<void> task_labels(const HookTask& /*task*/, NamedValues& /*labels*/) { return {}; }
  virtual Result<void> task_resources(const HookTask& /*task*/, Resources& /*resources*/) {
    return {};
  }
  // Called in the master when it marks an agent as unreachable or gone.
  virtual Result<void> agent_lost(const HookAgent& /*agent*/) { return {}; }

  // Called in the agent before it starts a command or a custom executor. `variables` are the
  // environment variables that the command sets, which take precedence over the agent's variables.
  virtual Result<void> task_environment(const HookTask& /*task*/, NamedValues& /*variables*/) {
    return {};
  }
  // agent_resources() and agent_attributes() are called in the agent when it starts.
  virtual Result<void> agent_resources(const HookAgent& /*agent*/, Resources& /*resources*/) {
    return {};
  }
  virtual Result<void> agent_attributes(const HookAgent& /*agent*/, Attributes& /*attributes*/) {
    return {};
  }
};

}  // namespace meseta
