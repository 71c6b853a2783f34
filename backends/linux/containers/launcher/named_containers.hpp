// NamedContainers are the containers of a process by their ids, for the operator API.
//
//   1. A nested container ends with its parent. It also ends with the agent's process if it is a
//      session, or if its parent ends with that process.
//   2. A standalone container is to the launcher a checkpointed task without a framework. The
//   engine
//      does not know it.
//   3. How a container ended is kept until it is removed, or until kEndedMax others have ended.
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
  static constexpr std::size_t kRunningMax = 256;  // Nested and standalone containers.
  static constexpr std::size_t kEndedMax = 1'000;

  // Both must outlive it, and so must the agents.
  NamedContainers(Reactor& reactor, HostLauncher& launcher);
  NamedContainers(const NamedContainers&) = delete;
  NamedContainers& operator=(const NamedContainers&) = delete;

  // Recovers its standalone containers. It must have joined the launcher with the folder `work`.
  void add_agent(NodeId node, const Agent& agent, const std::string& work);

  // Null: unknown. The container of a task is known from when its program runs.
  [[nodiscard]] Container find(const api::ContainerPath& path);
  // The nested and standalone containers that have not ended.
  [[nodiscard]] std::vector<Container> running() const;

  // Both replace a container of the same id, which must have ended. The parent must run.
  [[nodiscard]] Container launch_standalone(NodeId agent, const api::AgentCall& call);
  [[nodiscard]] Container launch_nested(const NamedContainer& parent, const api::AgentCall& call);
  void kill(const Container& container);
  // Forgets a container that has ended, and removes its files.
  void remove(const Container& container, std::function<void()> removed);

  // The name of the user that a task or a standalone container runs as.
  [[nodiscard]] std::string user_of(const TaskInfo& task) const {
    return task.user.empty() ? own_user_ : task.user.str();
  }

 private:
  Container add(NamedContainer container);
  Container add_standalone(NodeId agent, const Ref<TaskInfo>& task);
  void watch_nested(const Container& container);
  // Takes over the containers that an earlier process has nested in `parent`.
  void recover_nested(const NamedContainer& parent);
  void finish_recovered(const Container& container);
  bool started(NodeId agent, const TaskId& task);
  void finish(const Container& container, const TaskEnded& end);

  Reactor& reactor_;
  HostLauncher& launcher_;
  std::string own_user_ = own_user();
  std::map<NodeId, const Agent*> agents_;
  std::map<api::ContainerPath, Container> all_;
  std::map<std::pair<NodeId, TaskId>, Container> hosts_;  // Those that the launcher runs.
  std::set<std::string>
      unrecovered_;              // Folders of hosts whose nested containers are not known yet.
  std::deque<Container> ended_;  // The oldest first.
};

// Of the container of a task.
[[nodiscard]] api::ContainerPath container_path_of(const api::ContainerFacts& facts);

}  // namespace meseta
