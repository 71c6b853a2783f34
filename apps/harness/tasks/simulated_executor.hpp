// SimulatedExecutor is a component that simulates a custom executor. It speaks the executor
// protocol with the engine's Agent, and asks the launcher to run its tasks.
//
//   agent --LaunchTasks, KillTask, ShutdownExecutor--> SimulatedExecutor --launch, kill--> launcher
//         <--SubscribeExecutor, ExecutorUpdate--------                   <--started, ended--
//
// Its updates contain only the fields that the scenario's task rules specify, and the results of
// checks. To exit, it asks the launcher to kill its own process.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "engine/agent/supervisor.hpp"
#include "engine/base/external_frameworks.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/executor_messages.hpp"
#include "engine/loop/loop.hpp"
#include "harness/tasks/executors.hpp"
#include "harness/tasks/task_rules.hpp"

namespace meseta::harness {

class SimulatedExecutor final : public Component {
 public:
  // An executor exits after it has had no task for this long in real time, which frees its
  // resources.
  static constexpr Duration kIdleMax = minutes(1);

  // Whenever the executor's process ends, the component adds its node to `unused` so that it can be
  // reused.
  SimulatedExecutor(Loop& loop, const ExternalFrameworks& externals, const TaskRules& rules,
                    std::vector<NodeId>& unused);

  void begin(FrameworkId framework, const Text& name);
  void handle(const Event& event, Time now, Outbox& out) override;
  [[nodiscard]] NodeId node() const { return node_; }

 private:
  using Number = Supervisor::Task;
  enum AlarmKind : std::uint32_t { Idle, Deadline, Status, Health };
  struct Task {
    Ref<TaskInfo> info;
    Ref<StatusDetails> details;  // The details of the task's latest update.
    std::vector<ExecutorSends> sends;
    bool killed = false;
    bool unhealthy = false;
    bool overdue = false;
  };
  struct Turn {
    Time now;
    Outbox& out;
  };

  void dispatch(const Event& event, const Turn& turn);
  void subscribe(SessionId session, Outbox& out);
  void launch(const Ref<TaskInfo>& info, const Turn& turn);
  void kill(const Text& name, const Turn& turn);
  void on_started(const TaskStarted& report, const Turn& turn);
  void on_checked(const TaskChecked& report, const Turn& turn);
  void on_ended(const TaskEnded& report, const Turn& turn);
  void on_acknowledged(const ExecutorAcknowledged& message);
  void on_alarm(const Alarm& alarm, const Turn& turn);
  void send(Task& task, ExecutorUpdate update, const Turn& turn);
  void forget_all(Outbox& out);

  NodeId node_;
  const ExternalFrameworks& externals_;
  const TaskRules& rules_;
  std::vector<NodeId>& unused_;
  FrameworkId framework_;
  Text name_;
  Text process_;
  SessionId session_;
  Supervisor supervisor_{{.deadline = Deadline, .status = Status, .health = Health}};
  std::map<Number, Task> tasks_;
  std::map<Text, Number> numbers_;
  // The updates that the agent has not acknowledged. `supervisor_` limits their number for each
  // task.
  std::map<Uuid, ExecutorUpdate> unacknowledged_;
  Number launches_ = 0;
  std::uint64_t updates_ = 0;
  bool exiting_ = false;
};

// The pool of simulated executors. A Loop never frees a node, so the component of an executor that
// has ended is reused for the next executor.
class SimulatedExecutors final : public Executors {
 public:
  SimulatedExecutors(Loop& loop, const ExternalFrameworks& externals, const TaskRules& rules)
      : loop_(loop), externals_(externals), rules_(rules) {}

  NodeId begin(const RunTask& run, std::uint32_t agent, Machines& host) override;
  [[nodiscard]] bool has(NodeId node) const override { return all_.contains(node); }

 private:
  Loop& loop_;
  const ExternalFrameworks& externals_;
  const TaskRules& rules_;
  std::vector<NodeId> unused_;
  Lookup<NodeId, std::unique_ptr<SimulatedExecutor>> all_;
};

}  // namespace meseta::harness
