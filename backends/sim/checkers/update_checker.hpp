// UpdateChecker is the check that status updates of a task reach its framework, in order.
//
//     agent       sends RUNNING ... sends it again ...          sends FINISHED
//     framework                       gets it, acknowledges                     gets it,
//     acknowledges
//
//   1. A framework gets an update only after all updates that the agent sent of the task before;
//   2. an agent gets an acknowledgement only if the framework has sent it;
//   3. an agent that has sent the next update never sends an earlier one again;
//   4. after a terminal state a task has no other state.
//
// LOST does not count as terminal: a framework that is not partition-aware gets it for tasks that
// may reappear. Nor does the answer to a late reconciliation that a task is unknown. If the agent's
// disk has lost an acknowledgement, the agent sends the update again under the same uuid, and the
// master answers reconciliations with it meanwhile.
//
// With its registry a master loses which agents it has shut down. One that has missed the message
// returns with its tasks. So an end that only a master has reported is not final after that.
//
// Updates of a task that is not checkpointed are lost with the agent's process. Two tasks with the
// same name on two agents are two tasks.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

class UpdateChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void restored(std::size_t, Time) override { ++backups_; }

 private:
  struct Said {
    Uuid uuid;
    TaskState state = TaskState::Staging;
    bool heard = false;
    bool acknowledged = false;
  };
  // The updates one agent sent of a task, in the order in which it sent them first.
  struct Stream {
    AgentId agent;
    std::vector<Said> updates;
    std::size_t latest = 0;  // What `process` sent last.
    NodeId process;          // The agent's.
    bool checkpointed = false;
  };
  struct Task {
    std::vector<Stream> streams;  // One for each agent that has a task of this name.
    TaskState end =
        TaskState::Staging;  // The terminal state that its framework got last; Staging if none.
    std::optional<std::uint32_t> presumed;  // backups_ when a master reported `end`, not the agent.
    bool known = false;                     // The framework has got an update or launched it.
    bool doubled = false;                   // The framework has launched two of this name.
  };
  // The agent or framework of a node, as soon as a message shows it.
  struct Process {
    AgentId agent;
    FrameworkId framework;
    SessionId greeted;  // The session of the framework's last Subscribe.
  };

  void said(const StatusUpdate& status, NodeId process, Time now);
  void heard(const StatusUpdate& status, NodeId process, Time now);
  void forgets(const AckForward& ack, NodeId process, Time now);
  void launches(FrameworkId framework, const Accept& call);
  // Null if the agent has sent no such update.
  [[nodiscard]] static Stream* find(Task& task, AgentId agent);
  [[nodiscard]] static Said* find(Stream* stream, const Uuid& uuid);
  // Whether the agent repeats such an update, as it has lost the acknowledgement.
  [[nodiscard]] static bool says_again(const Stream* stream, TaskState state);
  // Creates the stream if there is none.
  [[nodiscard]] static Stream& stream_of(Task& task, AgentId agent);

  Lookup<TaskId, Task> tasks_;
  Lookup<NodeId, Process> processes_;
  std::uint32_t backups_ = 0;  // How often the registry was replaced.
};

}  // namespace meseta
