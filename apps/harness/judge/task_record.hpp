// TaskRecord holds what a framework has done with one task, what the framework was told about the
// task, and the task's real state.
//
// All times are real time, not simulated time, and no two are equal. Time{} means "never".
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta::harness {

// Tracks whether the latest update of a task or an operation has been acknowledged.
struct Receipt {
  Uuid uuid;
  AgentId agent;
  std::string_view state;  // The name of the update's state. It points to a string constant.
  // The time at which the update was first delivered within the latest subscription that received
  // it.
  Time due_since;
  // The time of the latest acknowledgement. A lost call counts too, because its loss is not the
  // framework's mistake.
  Time acknowledged;
  std::uint32_t deliveries = 0;
  bool misaddressed = false;  // True if the latest acknowledgement had the wrong uuid or agent id.

  void deliver(Uuid id, AgentId from, std::string_view state_name, Time subscribed, Time now);
  // Records an acknowledgement. Returns false if its uuid or agent id does not match this update.
  bool acknowledge(Uuid id, AgentId to, Time now);
  [[nodiscard]] bool due() const { return acknowledged < due_since; }
};

struct TaskNote {
  enum class What : std::uint8_t {
    Notified,
    UpdateLost,
    StateChanged,
    Reconciled,
    Killed,
    KillLost
  };
  Time at;
  What what = What::Notified;
  TaskState state = TaskState::Staging;
  std::uint32_t times = 1;  // How many times this event occurred in a row.
};

struct TaskRecord {
  // One live instance of the task. The same task id can be in use on several machines at once.
  struct Copy {
    Text host;
    bool running = false;
  };
  enum class View : std::uint8_t {
    Accurate,
    Unreported,
    Outdated,  // The framework was told that the task is alive, but the task has ended.
    // The framework was told that the task is lost or unreachable, but the task still runs.
    BelievedLost,
  };

  Text host;
  // The time of the launch. It is Time{} if the judge has not seen the framework launch this task.
  Time launched;
  bool launch_lost = false;
  // True if the launch reached no connection, which means that an earlier fault caused its loss.
  bool launch_unconnected = false;
  bool launch_refused = false;
  bool kill_asked = false;
  bool kill_arrived = false;
  bool was_believed_lost = false;
  // The terminal state of the copy that ended last, if any has ended.
  std::optional<TaskState> end;
  std::optional<TaskState> reported;
  Time reported_at;
  Time asked_at;  // The last time at which the framework named this task in RECONCILE.
  Time wrong_since;
  std::vector<Copy> copies;  // The copies of the task that have not ended.
  Receipt receipt;
  std::vector<TaskNote> notes;  // The task's most recent events, for its story.

  [[nodiscard]] bool is_alive() const { return !copies.empty(); }
  [[nodiscard]] View view() const;
  // Returns true if the framework has launched the task and has not been told that it has ended or
  // is lost.
  [[nodiscard]] bool is_awaited() const;
  void set_reported(TaskState state, Time now);
  void note(TaskNote next);
};

}  // namespace meseta::harness
