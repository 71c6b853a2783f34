// A PathVerdict says on which agents a Compose service may start, given what each agent has at the
// host paths that the service mounts. This matters because Docker creates a missing path as an
// empty folder, so the service would run without its data.
//
//  1. A service starts only on an agent where its paths exist. An empty folder does not count if
//     the service writes to it, and that folder has files on another agent or some agent is
//     unreachable. The exception is an empty folder that a service already runs with.
//  2. Services form a group if they share a volume, or a folder that one of them writes to. The
//     group starts on one agent, which must have the paths of all members. A service with
//     `instances: all` is in no group.
//  3. A folder is created only if every eligible agent has answered that it lacks the folder. A
//     path that is a file on the user's machine is never created.
//  4. An agent that cannot answer is used only if no other agent has the paths.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/data/path_question.hpp"
#include "services/state.hpp"

namespace meseta::services {

// What is known about the host paths on one agent that meets the constraints of a group of
// services.
struct PathFindings {
  enum class Status : std::uint8_t {
    Answered,
    Asked,         // The agent has been asked, and its answer may still arrive.
    CannotAnswer,  // The agent cannot say what it has. For example, agents older than 0.4.0 never
                   // answer.
    Absent,        // The agent is not connected, or has stopped answering.
  };

  AgentId agent;
  std::string hostname;
  Status status = Status::Answered;
  bool offered = true;
  // What the agent has at each path. The map is complete only if `status` is Answered.
  std::map<std::string, PathKind> kinds;
};

// A PathGroup is a service together with the other services that must run on the same agent,
// because they share a folder or a volume.
struct PathGroup {
  const Service* service = nullptr;
  const TaskSpec* task = nullptr;
  std::vector<const Service*> others;
  // True if `service` shares a host path with another member, and not only a volume.
  bool shares_folder = false;

  // Returns the host paths of all members. Each path maps to true if some member writes to it.
  [[nodiscard]] std::map<std::string, bool> paths() const;
};

struct PathVerdict {
  std::set<AgentId> allowed;
  std::vector<std::string> hostnames;  // The hostnames of the agents in `allowed`.
  std::string reason;                  // The reason to show for an agent that is not in `allowed`.
  // The reason why the service must wait: no agent is allowed, or an agent to which an instance is
  // tied is not allowed. Empty if it need not wait.
  std::string wait_reason;
  // The paths that a launch may create as folders if they are missing.
  std::set<std::string> created;
  std::vector<std::string>
      binding_paths;  // The paths that tie the service to the agent on which it starts.
  // True if only one instance may start at first, because it determines the agent for all other
  // instances of the group.
  bool starts_alone = false;
  std::string warning;
};

// Returns the group of services that must run on the same agent as `service`. `is_folder` must
// return false for a path that is known not to be a folder, such as a socket.
[[nodiscard]] PathGroup path_group_of(const State& state, const Service& service,
                                      const TaskSpec& task,
                                      const std::function<bool(const std::string&)>& is_folder);
// Decides on which of `agents` the group's service may start. If `moves` is true, it finds the
// agents to which the service's volume can be moved instead.
[[nodiscard]] PathVerdict judge_paths(const PathGroup& group,
                                      const std::vector<PathFindings>& agents, bool moves = false);

}  // namespace meseta::services
