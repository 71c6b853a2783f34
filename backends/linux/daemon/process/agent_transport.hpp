// AgentTransport is the transport of a daemon. It adds to the status updates of its agents in which
// container each task runs, as only the launcher knows that:
//
//     agent --Update{RUNNING}--> AgentTransport --Update{RUNNING, container 4ce0}--> master
//
// An agent repeats updates, also of tasks that have ended. So the latest of these are remembered.
// When the agent registers, it adds to the ended tasks when they reached their states.
#pragma once

#include <cstddef>
#include <deque>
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
  // Ends the message of tasks whose executor has not registered in time.
  void set_registration_hint(std::string hint) { registration_hint_ = std::move(hint); }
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
  void forget_later(const Key& task);

  Transport& next_;
  Bodies& bodies_;
  const HostLauncher& launcher_;
  std::string ip_;
  std::string registration_hint_;
  std::map<Key, Known> tasks_;
  std::deque<Key> ended_;  // In the order in which they are forgotten.
  TaskChanges changes_;
};

}  // namespace meseta
