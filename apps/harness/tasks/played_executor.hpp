// PlayedExecutor is a component that stands in for the program of a custom executor. It speaks the
// executor protocol with a real Agent, and has the launcher run its tasks.
//
//     agent --LaunchTasks, KillTask, ShutdownExecutor--> PlayedExecutor --launch, kill--> launcher
//           <--SubscribeExecutor, ExecutorUpdate--------                <--started, ended--
//
// Its updates have only what the rules of the scenario say, and the results of checks. It exits by
// a kill of its process.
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

class PlayedExecutor final : public Component {
 public:
  // It exits when it has had no task for so long in real time, which frees its resources.
  static constexpr Duration kIdleMax = minutes(1);

  // It adds its node to `unused` whenever its process has ended.
  PlayedExecutor(Loop& loop, const ExternalFrameworks& externals, const TaskRules& rules,
                 std::vector<NodeId>& unused);

  void begin(FrameworkId framework, const Text& name);
  void handle(const Event& event, Time now, Outbox& out) override;
  [[nodiscard]] NodeId node() const { return node_; }

 private:
  using Number = Supervisor::Task;
  enum AlarmKind : std::uint32_t { Idle, Deadline, Status, Health };
  struct Task {
    Ref<TaskInfo> info;
    Ref<StatusDetails> details;  // Of its latest update.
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
  std::map<Uuid, ExecutorUpdate> unacknowledged_;  // The supervisor limits those of each task.
  Number launches_ = 0;
  std::uint64_t updates_ = 0;
  bool exiting_ = false;
};

// A loop never forgets a node, so the component of an executor that has ended plays the next one.
class PlayedExecutors final : public Executors {
 public:
  PlayedExecutors(Loop& loop, const ExternalFrameworks& externals, const TaskRules& rules)
      : loop_(loop), externals_(externals), rules_(rules) {}

  NodeId begin(const RunTask& run, std::uint32_t agent, Machines& host) override;
  [[nodiscard]] bool has(NodeId node) const override { return all_.contains(node); }

 private:
  Loop& loop_;
  const ExternalFrameworks& externals_;
  const TaskRules& rules_;
  std::vector<NodeId> unused_;
  Lookup<NodeId, std::unique_ptr<PlayedExecutor>> all_;
};

}  // namespace meseta::harness
