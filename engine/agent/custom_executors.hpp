// CustomExecutors is the programs of frameworks that run their tasks on this agent.
//
// To the agent they are what the launcher is for other tasks: it assigns a task to one, or asks it
// to end one, and gets a Report of what happened. Each is a process that the launcher runs as it
// runs a task, under a name that no task can have, and that then registers over a session of its
// own:
//
//     Absent --first task--> Starting --it registers--> Running --shut_down()--> Ending --> Exit
//                               '---------- not in time ----------------------->'
//
// It gets its tasks when it has registered, those of a group at once, and stays when all of them
// have ended. After a lost session it registers again, and repeats unacknowledged updates.
//
// While 16 MiB of a task's updates wait for its framework, only its end is accepted. The executor
// repeats the other updates when it registers again.
//
// Its container has what the executor and its tasks ask for, until they have ended.
//
// Executors that do not checkpoint end with the agent's process. The next process recovers the
// others. A task that such an executor does not know then never reached it.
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
    Duration reregistration_timeout;  // After a restart of the agent.
    Duration shutdown_grace;          // Between asking one to end and ending it.
    std::uint32_t alarm = 0;          // The kind of its alarms.
    ReadGrace read_grace = nullptr;   // Of an executor that asks for another grace.
  };

  // A new status of a task. If it is terminal, the task is no longer here.
  struct Report {
    FrameworkId framework;
    Text task;
    TaskStatus status;  // If it has details, its executor waits for acknowledge().
  };
  // An executor that has ended.
  struct Exit {
    FrameworkId framework;
    Ref<ExecutorInfo> executor;
    std::int32_t status = 0;  // As waitpid gives it.
    bool checkpoint = false;  // It is in the agent's records.
  };

  explicit CustomExecutors(Options options) : options_(options) {}

  // The executor will get tasks. Nothing happens before the first is assigned.
  void prepare(ExecutorAccepted executor, bool checkpoint);
  // The executor gets no tasks after all. False: it is not here.
  bool cancel(FrameworkId framework, const Text& executor);

  // True: the executor's process starts for this task.
  bool assign(FrameworkId framework, const Ref<TaskInfo>& task, Time now, Outbox& out);
  // Without a grace the executor chooses one. False: the task and its group never reached it.
  bool kill(FrameworkId framework, const TaskInfo& task, std::optional<Duration> grace, Time now,
            Outbox& out);
  // Of one framework, or of all. Their tasks are reported when they have ended.
  void shut_down(std::optional<FrameworkId> framework, Time now, Outbox& out);
  void shut_down(const ShutdownExecutor& message, Time now, Outbox& out);
  void forward(const MessageToExecutor& message, Outbox& out);

  // An earlier process ran the executor; it had this task, perhaps without an update so far
  // (`silent`), and has sent this update.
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
  // The update is durable, as far as it will be. Does nothing if no executor sent it.
  void acknowledge(FrameworkId framework, const TaskInfo& task, const Ref<StatusDetails>& update,
                   Outbox& out);
  // The framework has acknowledged the update.
  void delivered(FrameworkId framework, const TaskInfo& task, const Ref<StatusDetails>& update);

  void closed(SessionId session);
  void alarm(std::uint64_t owner, Outbox& out);
  void started(const TaskStarted& report);
  // False: the report is about no executor.
  [[nodiscard]] bool ended(const TaskEnded& report, Time now, Outbox& out);

  [[nodiscard]] std::vector<Report> take_reports() { return std::exchange(reports_, {}); }
  [[nodiscard]] std::vector<Exit> take_exits() { return std::exchange(exits_, {}); }
  // The executor of this session. Its name is empty if there is none.
  [[nodiscard]] std::pair<FrameworkId, Text> identify(SessionId session) const;
  [[nodiscard]] std::size_t size() const { return executors_.size(); }
  [[nodiscard]] const std::vector<CustomExecutor>& all() const { return executors_; }
  // The processes, as the launcher of this agent was asked to run them.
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
  void give(Executor& executor, Outbox& out);
  void drop_unknown(Executor& executor, const SubscribeExecutor& message, Time now);
  void shut_down(Executor& executor, Time now, Outbox& out);
  void end(Executor& executor, Outbox& out);
  void report(const Executor& executor, const Task& task, TaskStatus status);

  Options options_;
  std::vector<Executor> executors_;
  std::vector<Report> reports_;
  std::vector<Exit> exits_;
  std::uint64_t numbers_ = 0;
};

}  // namespace meseta
