// AgentTransport wraps the transport of a daemon. It adds the task's container to each status
// update that an agent sends, because only the launcher knows the container:
//
//     agent --Update{RUNNING}--> AgentTransport --Update{RUNNING, container 4ce0}--> master
//
// It also adds the `data` of a Docker container to TASK_RUNNING, and the `limitation` to the final
// update of a task that has exceeded a limit.
//
// An agent also resends the updates of tasks that have ended, so the containers of the most
// recently ended tasks are remembered. When an agent registers, the transport adds to each ended
// task the times at which the task reached its states.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "api/container_status.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/process/task_changes.hpp"
#include "engine/event/bodies.hpp"
#include "engine/event/info.hpp"
#include "engine/ports/transport.hpp"

namespace meseta {

class AgentTransport final : public Transport {
 public:
  // The maximum number of ended tasks that are remembered.
  static constexpr std::size_t kEndedMax = 1'000;

  // All arguments must outlive the transport.
  AgentTransport(Transport& next, Bodies& bodies, const HostLauncher& launcher)
      : next_(next), bodies_(bodies), launcher_(launcher) {}

  // Sets the IP address that is reported for containers that use the host's network.
  void set_ip(std::string ip) { ip_ = std::move(ip); }
  void set_ip6(std::string ip6) { ip6_ = std::move(ip6); }
  // Sets the text that is appended to the status message of a task whose executor has not
  // registered in time.
  void set_registration_hint(std::string hint) { registration_hint_ = std::move(hint); }
  // A function that looks up a task of an agent. It returns null if the agent does not have the
  // task.
  using FindTask = std::function<Ref<TaskInfo>(NodeId, const TaskId&)>;
  void set_tasks(FindTask find) { find_task_ = std::move(find); }
  // Returns the listener to register with the launcher. The listener saves a Docker container's
  // `data` when the task starts, because a short task can end before its TASK_RUNNING is sent.
  [[nodiscard]] HostLauncher::Listener listener();
  [[nodiscard]] const TaskChanges& changes() const { return changes_; }

  void open(NodeId from, NodeId peer) override { next_.open(from, peer); }
  void send(NodeId from, SessionId session, Body message) override;
  void close(NodeId from, SessionId session) override { next_.close(from, session); }
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override {
    next_.watch(from, peer, interval, misses_max);
  }
  void unwatch(NodeId from, NodeId peer) override { next_.unwatch(from, peer); }

 private:
  using Key = std::pair<NodeId, TaskId>;
  struct KnownContainer {
    api::ContainerFacts facts;
    bool ended = false;
  };

  // Returns `details` with the task's container added, if the container is known. `executor` is the
  // id of the task's executor, or empty.
  [[nodiscard]] Ref<StatusDetails> with_container(const Key& task, TaskState state,
                                                  const Ref<StatusDetails>& details,
                                                  const std::string& executor);
  void add_warning(NodeId agent, StatusUpdate& status) const;
  void add_health_failure(NodeId agent, StatusUpdate& status) const;
  void add_hint(NodeId agent, StatusUpdate& status) const;
  void add_limitation(NodeId agent, StatusUpdate& status) const;
  void add_inspection(NodeId agent, StatusUpdate& status);
  void forget_later(const Key& task);
  void keep_inspection(const Key& task);
  void forget_inspection_later(const Key& task);

  Transport& next_;
  Bodies& bodies_;
  const HostLauncher& launcher_;
  std::string ip_;
  std::string ip6_;  // The IPv6 address of the agent. Empty if the agent has no --ip6.
  std::string registration_hint_;
  std::map<Key, KnownContainer> tasks_;
  // The ended tasks in `tasks_`, in the order in which they will be removed.
  std::deque<Key> ended_;
  TaskChanges changes_;
  FindTask find_task_ = [](NodeId, const TaskId&) { return Ref<TaskInfo>(); };
  // The inspection output of each Docker container. It is kept until an update after the first
  // TASK_RUNNING is sent.
  std::map<Key, Text> inspections_;
  std::deque<Key> inspected_ended_;
};

}  // namespace meseta
