// Agent is the component that runs the tasks a master gives it, and reports on them until the
// master acknowledges.
//
//     master --RunTask, KillTask, AckForward--> Agent --launch, kill----> launcher
//            <--RegisterAgent, Update----------       <--started, ended--
//
// It keeps one session with the leading master. Tasks run on while no master leads, and their
// updates wait for the next one.
//
// This is the face. What it knows is State (state.hpp); what it does lies in one file per concern:
//
//     dispatch.cpp      the switch               executors.cpp   custom executors and their tasks
//     registration.cpp  the session, the id      updates.cpp     send, send again, acknowledged
//     launch.cpp        from RunTask to launch   operations.cpp  reservations and volumes
//     reports.cpp       from the launcher        recovery.cpp    restarts, durable records
//     tasks.cpp         kill, end, forget        lending.cpp     revocable resources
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

  // For observers.
  [[nodiscard]] AgentId id() const { return state_.id; }  // Invalid before the first registration.
  [[nodiscard]] bool registered() const { return state_.standing == agent::Standing::Registered; }
  [[nodiscard]] Resources free() const { return state_.inventory.free(); }
  [[nodiscard]] const Resources& total() const { return state_.inventory.total(); }
  [[nodiscard]] const Attributes& attributes() const { return state_.options.info->attributes; }
  [[nodiscard]] std::size_t tasks() const { return state_.tasks.size(); }
  [[nodiscard]] const Owners& owners() const { return state_.owners; }
  [[nodiscard]] const Ref<AgentInfo>& info() const { return state_.options.info; }
  // Those whose results are not acknowledged.
  [[nodiscard]] std::vector<OperationStatus> operations() const {
    return state_.outcomes.statuses();
  }
  [[nodiscard]] Ref<TaskInfo> find_task(const TaskId& task) const;  // Null if it has none.
  // What the launcher was asked to run, custom executors included.
  [[nodiscard]] std::vector<RunTask> launched() const;
  // The tasks that the agent has, with their states, and the latest ones that are completed.
  [[nodiscard]] std::vector<CompletedTask> running() const;
  [[nodiscard]] std::vector<CompletedTask> completed() const { return state_.completed.list(); }
  // How many tasks have completed in this state since the process started.
  [[nodiscard]] std::uint64_t ends(TaskState state) const {
    return state_.ends[static_cast<std::size_t>(state)];
  }
  [[nodiscard]] const CustomExecutors& custom_executors() const { return state_.custom_executors; }
  [[nodiscard]] const std::optional<DrainTerms>& drain() const { return state_.drain; }
  // Null without AgentOptions::keeps_volumes.
  [[nodiscard]] const agent::VolumeWork* volume_work() const { return state_.volumes.get(); }

 private:
  agent::State state_;
};

}  // namespace meseta
