// CustomExecutors manages the executors on this agent, which are the frameworks' own programs for
// running their tasks.
//
// For tasks with a custom executor, this class takes the place of the launcher: the agent assigns a
// task or asks for a kill, and gets a Report of what happened. Each executor is a process that the
// launcher runs like a task, under a name that no task can have. The process then registers with
// the agent over its own session:
//
//     Absent --first task--> Starting --it registers--> Running --shut_down()--> Ending --> Exit
//                               '---------- not in time ----------------------->'
//
// An executor receives its tasks after it has registered, and receives all tasks of a group in one
// message. It keeps running after all its tasks have ended. If its session is lost, it reregisters
// and resends its unacknowledged updates.
//
// While more than 16 MiB of a task's updates wait for the framework's acknowledgement, only a
// terminal update of that task is accepted. The executor resends the other updates when it
// reregisters.
//
// An executor's container is sized to the resources of the executor plus those of its tasks that
// have not ended.
//
// Executors without checkpointing end when the agent's process ends. The next agent process
// recovers the other executors. If a recovered executor does not know one of its tasks, that task
// never reached the executor.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "engine/agent/custom_executor.hpp"
#include "engine/agent/status_updates.hpp"
#include "engine/event/event.hpp"
#include "engine/event/executor_messages.hpp"
#include "engine/event/outbox.hpp"

namespace meseta {

class CustomExecutors {
 public:
  struct Options {
    Duration registration_timeout;
    // How long an executor has to reregister after the agent has restarted.
    Duration reregistration_timeout;
    Duration shutdown_grace;  // The time between asking an executor to shut down and killing it.
    std::uint32_t alarm = 0;  // The alarm kind that this class uses for its alarms.
    // Reads an executor's own grace period, which overrides shutdown_grace. May be null.
    ReadGrace read_grace = nullptr;
  };

  // A new status of a task. If the status is terminal, this class has already removed the task.
  struct Report {
    FrameworkId framework;
    Text task;
    // The new status. If it has `details`, it came from the executor, which waits for
    // acknowledge().
    TaskStatus status;
  };
  // Describes an executor that has ended.
  struct Exit {
    FrameworkId framework;
    Ref<ExecutorInfo> executor;
    std::int32_t status = 0;  // The process's exit status, as returned by waitpid().
    bool checkpoint = false;  // True if the executor is recorded in the agent's checkpoint.
  };

  explicit CustomExecutors(Options options) : options_(options) {}

  // Adds an executor that is about to get tasks. Its process is not started until the first task is
  // assigned.
  void prepare(ExecutorAccepted executor, bool checkpoint);
  // Removes an executor, for example one that will not get any task after all. Returns false if the
  // executor is unknown.
  bool cancel(FrameworkId framework, const Text& executor);

  // Assigns the task to its executor. Returns true if this call starts the executor's process.
  bool assign(FrameworkId framework, const Ref<TaskInfo>& task, Time now, Outbox& out);
  // Asks the task's executor to kill the task. If `grace` is empty, the executor chooses the grace
  // period. Returns false if the task, and so its whole group, was never sent to the executor.
  bool kill(FrameworkId framework, const TaskInfo& task, std::optional<Duration> grace, Time now,
            Outbox& out);
  // Shuts down the executors of `framework`, or all executors if `framework` is empty. An
  // executor's remaining tasks are reported when its process has ended.
  void shut_down(std::optional<FrameworkId> framework, Time now, Outbox& out);
  void shut_down(const ShutdownExecutor& message, Time now, Outbox& out);
  void forward(const MessageToExecutor& message, Outbox& out);

  // These three functions restore state after the agent has restarted: an executor that an earlier
  // agent process ran, a task of that executor, and an update that the executor has already sent.
  // `silent` is true if the task has no update yet.
  void recover(ExecutorAccepted executor, Time now, Outbox& out);
  void recover(FrameworkId framework, const Ref<TaskInfo>& task, bool silent);
  void recover_heard(FrameworkId framework, const TaskInfo& task, const Ref<StatusDetails>& update);

  struct Host {
    AgentId id;
    const Ref<AgentInfo>& info;
  };
  void subscribe(const SubscribeExecutor& message, SessionId session, const Host& host, Time now,
                 Outbox& out);
  void update(const ExecutorUpdate& message, SessionId session, Outbox& out);
  // Acknowledges the update to the executor that sent it. Call this once the update is durable, or
  // at once if the task is not checkpointed. Does nothing if the update did not come from an
  // executor.
  void acknowledge(FrameworkId framework, const TaskInfo& task, const Ref<StatusDetails>& update,
                   Outbox& out);
  // Records that the framework has acknowledged the update, so that the update stops counting
  // toward the task's limit of unacknowledged bytes.
  void delivered(FrameworkId framework, const TaskInfo& task, const Ref<StatusDetails>& update);

  void closed(SessionId session);
  void alarm(std::uint64_t owner, Outbox& out);
  void on_started(const TaskStarted& report);
  // Handles the end of an executor's process. Returns false if the report is about a task and not
  // about an executor.
  [[nodiscard]] bool ended(const TaskEnded& report, Time now, Outbox& out);

  [[nodiscard]] std::vector<Report> take_reports() { return std::exchange(reports_, {}); }
  [[nodiscard]] std::vector<Exit> take_exits() { return std::exchange(exits_, {}); }
  // Returns the framework and the name of the executor that uses this session. The name is empty if
  // no executor uses it.
  [[nodiscard]] std::pair<FrameworkId, Text> identify(SessionId session) const;
  [[nodiscard]] std::size_t size() const { return executors_.size(); }
  [[nodiscard]] const std::vector<CustomExecutor>& all() const { return executors_; }
  // Returns the launch requests for the processes of all executors that have been started.
  [[nodiscard]] std::vector<RunTask> launched(AgentId agent) const;

  [[deprecated("use assign")]] bool launch(FrameworkId framework, const Ref<TaskInfo>& task,
                                           Time now, Outbox& out) {
    return assign(framework, task, now, out);
  }
  [[deprecated("use shut_down")]] void shut(std::optional<FrameworkId> framework, Time now,
                                            Outbox& out) {
    shut_down(framework, now, out);
  }
  [[deprecated("use shut_down")]] void on(const ShutdownExecutor& message, Time now, Outbox& out) {
    shut_down(message, now, out);
  }
  [[deprecated("use forward")]] void on(const MessageToExecutor& message, Outbox& out) {
    forward(message, out);
  }
  [[deprecated("use delivered")]] void told(FrameworkId framework, const TaskInfo& task,
                                            const Ref<StatusDetails>& update) {
    delivered(framework, task, update);
  }
  [[deprecated("use identify")]] auto speaker(SessionId one) const { return identify(one); }

 private:
  using Executor = CustomExecutor;
  using Task = CustomExecutor::Task;
  using Phase = CustomExecutor::Phase;

  [[nodiscard]] Executor* find(FrameworkId framework, const Text& name);
  [[nodiscard]] Executor* find(SessionId session);
  [[nodiscard]] RunTask process_of(const Executor& executor, AgentId agent) const;
  void send_tasks(Executor& executor, Outbox& out);
  void drop_unknown(Executor& executor, const SubscribeExecutor& message, Time now);
  void shut_down(Executor& executor, Time now, Outbox& out);
  void end(Executor& executor, Outbox& out);
  void report(const Executor& executor, const Task& task, TaskStatus status);

  Options options_;
  std::vector<Executor> executors_;
  std::vector<Report> reports_;
  std::vector<Exit> exits_;
  std::uint64_t last_number_ = 0;
};

}  // namespace meseta
