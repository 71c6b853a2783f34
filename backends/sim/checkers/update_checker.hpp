// UpdateChecker checks that the status updates of a task reach its framework, and in the right
// order.
//
//     agent       sends RUNNING ... sends it again ...     sends FINISHED
//     framework                     gets it, acknowledges              gets it, acknowledges
//
//   1. A framework receives an update only after all earlier updates that the agent sent about
//      the same task.
//   2. An agent receives an acknowledgement only if the framework has sent it.
//   3. An agent that has sent the next update never sends an earlier update again.
//   4. After a terminal state, a task has no other state.
//
// LOST does not count as terminal, because a framework that is not partition-aware receives it for
// tasks that may reappear. A late reconciliation answer that an ended task is unknown does not
// count as another state. If an agent's disk has lost an acknowledgement, the agent sends the
// update again with the same uuid, and in the meantime the master answers reconciliations with that
// update's state.
//
// A master that loses its registry also forgets which agents it has shut down. An agent that missed
// the shutdown message can then reregister with its tasks. So after the registry is replaced, an
// end that only a master has reported is not final.
//
// The updates of a task that is not checkpointed are lost when the agent's process ends. Tasks with
// the same name on different agents are treated as different tasks.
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
  struct SentUpdate {
    Uuid uuid;
    TaskState state = TaskState::Staging;
    bool received = false;
    bool acknowledged = false;
  };
  // The updates that one agent has sent about a task, in the order in which each was first sent.
  struct Stream {
    AgentId agent;
    std::vector<SentUpdate> updates;
    std::size_t latest = 0;  // The index in `updates` of the update that `process` sent last.
    NodeId process;          // The agent process that last sent an update of this stream.
    bool checkpointed = false;
  };
  struct Task {
    std::vector<Stream> streams;  // One stream for each agent that has a task with this name.
    // The terminal state that the framework received last, or Staging if it has received none.
    TaskState end = TaskState::Staging;
    // Set if only a master, not the agent, has reported `end`. It holds the value of backups_ at
    // that time.
    std::optional<std::uint32_t> presumed;
    // True if the framework has launched the task or received an update about it.
    bool known = false;
    bool name_reused = false;  // True if the framework has launched two tasks with this name.
  };
  // The agent id or framework id of a node. It is filled in as soon as a message reveals it.
  struct Process {
    AgentId agent;
    FrameworkId framework;
    SessionId session;  // The session of the framework's last Subscribe.
  };

  void on_sent(const StatusUpdate& status, NodeId process, Time now);
  void on_received(const StatusUpdate& status, NodeId process, Time now);
  void on_ack_forward(const AckForward& ack, NodeId process, Time now);
  void on_accept(FrameworkId framework, const Accept& call);
  // The first function returns the task's stream from this agent, and the second returns the
  // stream's update with this uuid. Each returns null if there is none.
  [[nodiscard]] static Stream* find(Task& task, AgentId agent);
  [[nodiscard]] static SentUpdate* find(Stream* stream, const Uuid& uuid);
  // Returns true if the agent's latest update has this state and was already acknowledged. The
  // agent repeats such an update when it has lost the acknowledgement.
  [[nodiscard]] static bool is_repeat(const Stream* stream, TaskState state);
  // Returns the task's stream from this agent, and creates the stream if there is none.
  [[nodiscard]] static Stream& stream_of(Task& task, AgentId agent);

  Lookup<TaskId, Task> tasks_;
  Lookup<NodeId, Process> processes_;
  std::uint32_t backups_ = 0;  // The number of times that the registry was replaced by a backup.
};

}  // namespace meseta
