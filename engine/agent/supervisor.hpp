// Supervisor schedules the checks and deadlines of running tasks, and decides which check results
// are reported.
//
// As in Mesos, it reports:
//   - for the status check, each result that differs from the previous result;
//   - for the health check, the first success, each failure, and a success that follows a failure.
//     During the grace period, failures of a task that has never been healthy are ignored.
// A task that fails its health check `failures_max` times in a row must be killed.
//
// While kUnacknowledgedMax check updates of a task are unacknowledged, no more are sent. After the
// framework has acknowledged them, the next result that differs is reported.
//
// The supervisor's state is not stored. After a restart, the agent checks its tasks as if they had
// just started, but still counts each deadline from the task's real start.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "engine/event/messages.hpp"
#include "engine/event/outbox.hpp"
#include "engine/event/reports.hpp"

namespace meseta {

class Supervisor {
 public:
  // A task's slot in the agent's table. It is also the owner of the task's alarms.
  using Task = std::uint32_t;

  // The shortest interval between checks. It is used if a task asks for a shorter interval.
  static constexpr Duration kIntervalMin = milliseconds(100);
  // The maximum number of unacknowledged check updates per task.
  static constexpr std::uint32_t kUnacknowledgedMax = 100;

  struct Alarms {  // The alarm kinds that the supervisor uses.
    std::uint32_t deadline;
    std::uint32_t status;
    std::uint32_t health;
  };
  explicit Supervisor(Alarms alarms) : alarms_(alarms) {}

  // Records that the task has been running since `started` under an earlier agent process. If the
  // task is still running, begin() is called later.
  void recover(Task task, const RunTask& run, Time started);
  // Starts to supervise a running task. Does nothing if the task has no checks and no deadline.
  void begin(Task task, const RunTask& run, Time now, Outbox& out);
  // Stops supervising a task that has ended or is being killed. Does nothing if the task is not
  // supervised.
  void end(Task task, Outbox& out);

  // Asks the launcher to run a check. It is called when the check's alarm fires.
  void check(Task task, CheckPurpose purpose, Outbox& out) const;

  struct News {
    StatusReason reason;
    Ref<StatusDetails> details;
    // True if the task has failed too many health checks and must be killed.
    bool hopeless = false;
  };
  // Processes a check result and schedules the next check. Returns what must be reported to the
  // framework, or nullopt if there is nothing to report.
  [[nodiscard]] std::optional<News> hear(Task task, const TaskChecked& report, Time now,
                                         Outbox& out);
  // Records that the framework has acknowledged all updates of the task, which allows further check
  // results to be reported.
  void acknowledged(Task task);

 private:
  struct Watched {
    RunTask run;
    Time started;
    Time since;  // The time at which this process began to check the task.
    std::uint32_t failures = 0;
    std::uint32_t unacknowledged = 0;
    bool was_healthy = false;
    StatusDetails known;  // The check results that were last reported.
  };

  void arm(Task task, CheckPurpose purpose, Time at, Outbox& out) const;
  static std::optional<News> on_status_check(Watched& watched, const CheckResult& result);
  static std::optional<News> on_health_check(Watched& watched, const CheckResult& result, Time now);

  Alarms alarms_;
  std::map<Task, Watched> watched_;
};

// Returns the status details for the first and the last update of a supervised task, or null if
// there are no details to report.
[[nodiscard]] Ref<StatusDetails> details_of(const Supervision& supervision,
                                            std::optional<bool> healthy = {});

}  // namespace meseta
