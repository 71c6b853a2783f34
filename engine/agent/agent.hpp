// Agent is the component that runs the tasks that a master assigns to it. It sends status updates
// for these tasks, and repeats each update until the master acknowledges it.
//
//     master --RunTask, KillTask, AckForward--> Agent --launch, kill----> launcher
//            <--RegisterAgent, Update----------       <--started, ended--
//
// The agent keeps one session with the leading master. While there is no leader, tasks keep running
// and their updates wait for the next leader.
//
// This class is only the public interface. The agent's data is in State (state.hpp), and its logic
// is split into one file per topic:
//
//     dispatch.cpp      routing of events        executors.cpp   custom executors and their tasks
//     registration.cpp  the session and the id   updates.cpp     sending and retrying updates
//     launch.cpp        from RunTask to launch   operations.cpp  reservations and volumes
//     reports.cpp       the launcher's reports   recovery.cpp    restarts, durable records
//     tasks.cpp         killing and cleanup      lending.cpp     revocable resources
//     volumes.cpp       the data of volumes      deferral.cpp    requests that wait for volumes
//     victims.cpp       preempted tasks
#pragma once

#include <cstddef>
#include <vector>

#include "engine/agent/checkpoint.hpp"
#include "engine/agent/state.hpp"

namespace meseta {

class Agent : public Component {
 public:
  using Options = AgentOptions;
  explicit Agent(Options options);

  void handle(const Event& event, Time now, Outbox& out) override;
  void prefetch(const Event& event, int step) const override;

  // The remaining functions give read-only access to the agent's state.
  // Returns the agent's id, which is invalid before the first registration.
  [[nodiscard]] AgentId id() const { return state_.id; }
  [[nodiscard]] bool registered() const { return state_.standing == agent::Standing::Registered; }
  [[nodiscard]] Resources free() const { return state_.inventory.free(); }
  [[nodiscard]] const Resources& total() const { return state_.inventory.total(); }
  [[nodiscard]] const Attributes& attributes() const { return state_.options.info->attributes; }
  [[nodiscard]] std::size_t tasks() const { return state_.tasks.size(); }
  [[nodiscard]] const Owners& owners() const { return state_.owners; }
  [[nodiscard]] const Ref<AgentInfo>& info() const { return state_.options.info; }
  // Returns the statuses of the operations whose results have not been acknowledged yet.
  [[nodiscard]] std::vector<OperationStatus> operations() const {
    return state_.outcomes.statuses();
  }
  // Returns the description of the task, or null if the agent does not have this task.
  [[nodiscard]] Ref<TaskInfo> find_task(const TaskId& task) const;
  // Returns the launch requests of all tasks and custom executors that were passed to the launcher
  // and have not ended yet.
  [[nodiscard]] std::vector<RunTask> launched() const;
  // running() returns the tasks that the agent currently has, with their states. completed()
  // returns the most recently completed tasks.
  [[nodiscard]] std::vector<CompletedTask> running() const;
  [[nodiscard]] std::vector<CompletedTask> completed() const { return state_.completed.list(); }
  // Returns how many tasks have completed with the terminal state `state` since this process
  // started.
  [[nodiscard]] std::uint64_t ends(TaskState state) const {
    return state_.ends[static_cast<std::size_t>(state)];
  }
  [[nodiscard]] const CustomExecutors& custom_executors() const { return state_.custom_executors; }
  [[nodiscard]] const std::optional<DrainTerms>& drain() const { return state_.drain; }
  // Returns the agent's pending work on persistent volumes, or null if AgentOptions::keeps_volumes
  // is false.
  [[nodiscard]] const agent::VolumeWork* volume_work() const { return state_.volumes.get(); }

 private:
  agent::State state_;
};

}  // namespace meseta
