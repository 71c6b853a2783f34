// AgentTransport is the transport of a daemon. It adds to the status updates of its agents in which
// container each task runs, as only the launcher knows that:
//
//     agent --Update{RUNNING}--> AgentTransport --Update{RUNNING, container 4ce0}--> master
//
// It also adds the `data` of a Docker container to TASK_RUNNING, and the `limitation` to the end of
// a task that has exceeded a limit.
//
// An agent repeats updates, also of tasks that have ended. So the latest of these are remembered.
// When the agent registers, it adds to the ended tasks when they reached their states.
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
  static constexpr std::size_t kEndedMax = 1'000;  // Tasks that have ended and are remembered.

  // All arguments must outlive it.
  AgentTransport(Transport& next, Bodies& bodies, const HostLauncher& launcher)
      : next_(next), bodies_(bodies), launcher_(launcher) {}

  // The address of the containers, which use the network of this computer.
  void set_ip(std::string ip) { ip_ = std::move(ip); }
  void set_ip6(std::string ip6) { ip6_ = std::move(ip6); }
  // Ends the message of tasks whose executor has not registered in time.
  void set_registration_hint(std::string hint) { registration_hint_ = std::move(hint); }
  // Returns null for a task that the agent does not have.
  using FindTask = std::function<Ref<TaskInfo>(NodeId, const TaskId&)>;
  void set_tasks(FindTask find) { find_task_ = std::move(find); }
  // For the launcher. A short task can be gone before its TASK_RUNNING is sent.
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
  struct Known {
    api::ContainerFacts facts;
    bool ended = false;
  };

  // The details with the container of the task, if it is known. `executor`: of the task, or empty.
  [[nodiscard]] Ref<StatusDetails> completed(const Key& task, TaskState state,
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
  std::string ip6_;  // Empty if the agent has no --ip6.
  std::string registration_hint_;
  std::map<Key, Known> tasks_;
  std::deque<Key> ended_;  // In the order in which they are forgotten.
  TaskChanges changes_;
  FindTask find_task_ = [](NodeId, const TaskId&) { return Ref<TaskInfo>(); };
  std::map<Key, Text> inspections_;  // Of Docker containers, until a later update is sent.
  std::deque<Key> inspected_ended_;
};

}  // namespace meseta
