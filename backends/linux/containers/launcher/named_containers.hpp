// NamedContainers tracks the containers of an agent process by their ids, for the operator API.
//
//   1. A nested container ends with its parent. It also ends with the agent's process if it is a
//      session, or if its parent ends with that process.
//   2. The launcher treats a standalone container as a checkpointed task without a framework. The
//      engine does not know about standalone containers.
//   3. The exit status of a container is kept until the container is removed, or until kEndedMax
//      other containers have ended.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/launcher/named_container.hpp"
#include "engine/agent/agent.hpp"

namespace meseta {

class NamedContainers {
 public:
  using Container = std::shared_ptr<NamedContainer>;
  // The maximum number of nested and standalone containers that run at the same time.
  static constexpr std::size_t kRunningMax = 256;
  static constexpr std::size_t kEndedMax = 1'000;

  // `reactor`, `launcher` and all added agents must outlive this object.
  NamedContainers(Reactor& reactor, HostLauncher& launcher);
  NamedContainers(const NamedContainers&) = delete;
  NamedContainers& operator=(const NamedContainers&) = delete;

  // Adds an agent and recovers its standalone containers. The agent must already have joined the
  // launcher with the folder `work`.
  void add_agent(NodeId node, const Agent& agent, const std::string& work);

  // Returns the container at `path`, or null if it is unknown. The container of a task becomes
  // known when its program has started.
  [[nodiscard]] Container find(const api::ContainerPath& path);
  // Returns the nested and standalone containers that have not ended.
  [[nodiscard]] std::vector<Container> running() const;

  // These two functions launch a container. They replace an existing container with the same id,
  // which must have ended. The `parent` of a nested container must be running.
  [[nodiscard]] Container launch_standalone(NodeId agent, const api::AgentCall& call);
  [[nodiscard]] Container launch_nested(const NamedContainer& parent, const api::AgentCall& call);
  void kill(const Container& container);
  // Forgets a container that has ended, and removes its files.
  void remove(const Container& container, std::function<void()> removed);

  // Returns the name of the user that a task or a standalone container runs as.
  [[nodiscard]] std::string user_of(const TaskInfo& task) const {
    return task.user.empty() ? own_user_ : task.user.str();
  }

 private:
  Container add(NamedContainer container);
  Container add_standalone(NodeId agent, const Ref<TaskInfo>& task);
  void watch_nested(const Container& container);
  // Takes over the containers that an earlier agent process has nested in `parent`.
  void recover_nested(const NamedContainer& parent);
  void finish_recovered(const Container& container);
  bool on_started(NodeId agent, const TaskId& task);
  void finish(const Container& container, const TaskEnded& end);

  Reactor& reactor_;
  HostLauncher& launcher_;
  std::string own_user_ = own_user();
  std::map<NodeId, const Agent*> agents_;
  std::map<api::ContainerPath, Container> all_;
  // The task containers and standalone containers, which the launcher runs, by agent and task.
  std::map<std::pair<NodeId, TaskId>, Container> hosts_;
  // The task folders of the containers whose nested containers have not been recovered yet.
  std::set<std::string> unrecovered_;
  std::deque<Container> ended_;  // The containers that have ended, the oldest first.
};

// Returns the path of ids by which the operator API names a task's container.
[[nodiscard]] api::ContainerPath container_path_of(const api::ContainerFacts& facts);

}  // namespace meseta
