// This file writes an agent's responses to the GET_* calls of the operator API.
#pragma once

#include <map>
#include <span>

#include "api/agent_call.hpp"
#include "api/state_changes.hpp"

namespace meseta::api {

// The part of an agent's state that the requesting client is allowed to see.
struct AgentContents {
  AgentId id;
  Ref<AgentInfo> info;
  Resources resources;
  std::optional<DrainTerms> drain;

  struct Framework {
    std::string id;  // The framework id in the form that clients use.
    Ref<FrameworkInfo> info;
    bool completed = true;
  };
  struct Executor {
    // One of the executor's tasks, or the TaskInfo that describes the executor's own process.
    Ref<TaskInfo> task;
    bool completed = true;
  };
  struct Task {
    CompletedTask task;
    Text user;
    bool completed = false;  // True if the task's terminal status update has been acknowledged.
    std::span<const StateChange> changes;
  };
  // Includes the framework of every entry in `executors` and `tasks`.
  std::map<FrameworkId, Framework> frameworks;
  std::map<TaskId, Executor> executors;
  std::vector<Task> tasks;
  std::vector<OperationStatus> operations;
};
[[nodiscard]] std::string agent_response(AgentCall::Type type, const AgentContents& contents,
                                         Encoding encoding);

struct ContainerEntry {
  ContainerPath path;
  // The id of the container's framework. Empty for a standalone container and for containers nested
  // in one.
  std::string framework;
  std::string executor;
  std::string executor_name;
  int pid = 0;
  std::string ip;  // The container's IP address. Empty if the container uses the agent's address.
  // The container's ResourceStatistics as JSON. Empty if its usage is counted in the parent
  // container's statistics.
  std::string statistics;
};
[[nodiscard]] std::string containers_response(const std::vector<ContainerEntry>& containers,
                                              Encoding encoding);

}  // namespace meseta::api
