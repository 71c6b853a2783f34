// An agent's response is its answer to a call GET_* of the operator API.
#pragma once

#include <map>
#include <span>

#include "api/agent_call.hpp"
#include "api/state_changes.hpp"

namespace meseta::api {

// What a reader may see of an agent.
struct AgentContents {
  AgentId id;
  Ref<AgentInfo> info;
  Resources resources;
  std::optional<DrainTerms> drain;

  struct Framework {
    std::string id;  // As clients know it.
    Ref<FrameworkInfo> info;
    bool completed = true;
  };
  struct Executor {
    Ref<TaskInfo> task;  // One of its tasks, or its own process.
    bool completed = true;
  };
  struct Task {
    CompletedTask task;
    Text user;
    bool completed = false;  // Its last update is acknowledged.
    std::span<const StateChange> changes;
  };
  std::map<FrameworkId, Framework> frameworks;  // Has those of all executors and tasks.
  std::map<TaskId, Executor> executors;
  std::vector<Task> tasks;
  std::vector<OperationStatus> operations;
};
[[nodiscard]] std::string agent_response(AgentCall::Type type, const AgentContents& contents,
                                         Encoding encoding);

struct ContainerEntry {
  ContainerPath path;
  std::string framework;  // Empty: it is standalone, or nested in such a container.
  std::string executor;
  std::string executor_name;
  int pid = 0;
  std::string ip;          // Empty: that of the agent.
  std::string statistics;  // ResourceStatistics as JSON. Empty: they are part of the parent's.
};
[[nodiscard]] std::string containers_response(const std::vector<ContainerEntry>& containers,
                                              Encoding encoding);

}  // namespace meseta::api
