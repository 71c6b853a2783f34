// A PathVerdict says on which agents a Compose service may start, given what the agents have at its
// paths. Docker creates a missing path as an empty folder, so the service would run without its
// data.
//
//  1. A service starts only where its paths exist. If a folder to which it writes has files on some
//     agents, or an agent is away, an empty one does not count, unless a service runs with it
//     already.
//  2. Services that share a folder to which one of them writes, or a volume, form a group. The
//     group starts on one agent, which has the paths of all. A service on all agents joins none.
//  3. A folder is created only if every eligible agent has answered that it lacks it, and a path
//     that is a file on the user's machine never is.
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

// What is known about one agent that meets the constraints of the group.
struct PathFindings {
  enum class Standing : std::uint8_t {
    Answered,
    Asked,   // Its answer may still come.
    Mute,    // It has never answered, as agents before 0.4.0 do not.
    Absent,  // It is not connected, or has stopped answering.
  };

  AgentId agent;
  std::string hostname;
  Standing standing = Standing::Answered;
  bool offered = true;
  std::map<std::string, PathKind> kinds;  // Complete if the agent has answered.
};

// A service with those that must run beside it.
struct PathGroup {
  const Service* service = nullptr;
  const TaskSpec* task = nullptr;
  std::vector<const Service*> others;
  bool shares_folder = false;  // True if it shares a path of the agent, and not only a volume.

  // The paths of all members, each with true if one of them writes to it.
  [[nodiscard]] std::map<std::string, bool> paths() const;
};

struct PathVerdict {
  std::set<AgentId> allowed;
  std::vector<std::string> hostnames;  // Those of `allowed`.
  std::string reason;                  // Why another agent is not allowed.
  std::string wait;  // Why no agent is allowed, or not each to which an instance is bound.
  std::set<std::string> created;  // The paths that a launch creates where they are missing.
  std::vector<std::string> kept;  // The paths because of which the service stays where it starts.
  bool alone = false;             // True if the first instance chooses the agent for the others.
  std::string warning;
};

// `is_folder` returns false for a path that is known to be something else, such as a socket.
[[nodiscard]] PathGroup path_group_of(const State& state, const Service& service,
                                      const TaskSpec& task,
                                      const std::function<bool(const std::string&)>& is_folder);
// With `moves` it finds the agents to which the service's volume can move.
[[nodiscard]] PathVerdict judge_paths(const PathGroup& group,
                                      const std::vector<PathFindings>& agents, bool moves = false);

}  // namespace meseta::services
