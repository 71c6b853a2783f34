// TaskRecord is what a framework has done with one task, what it was told, and what is true.
//
// All times are real ones, and no two are equal. Time{} stands for never.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta::harness {

// The latest update of a task or an operation that needs an acknowledgement.
struct Receipt {
  Uuid uuid;
  AgentId agent;
  std::string_view state;  // Points to a constant.
  Time due_since;          // Its first delivery in the latest subscription that got it.
  Time acknowledged;       // Also by a call that was lost, which is not the framework's mistake.
  std::uint32_t deliveries = 0;
  bool misaddressed = false;  // An acknowledgement had another uuid or agent.

  void deliver(Uuid id, AgentId from, std::string_view state_name, Time subscribed, Time now);
  // False if that is not for this update.
  bool acknowledge(Uuid id, AgentId to, Time now);
  [[nodiscard]] bool due() const { return acknowledged < due_since; }
};

struct TaskNote {
  enum class What : std::uint8_t { Told, NotTold, Is, Asked, Killed, NotKilled };
  Time at;
  What what = What::Told;
  TaskState state = TaskState::Staging;
  std::uint32_t times = 1;  // In a row.
};

struct TaskRecord {
  // One id can be in use on several machines.
  struct Copy {
    Text host;
    bool running = false;
  };
  enum class View : std::uint8_t {
    True,
    Untold,
    Outdated,  // It was told that the task lives.
    GivenUp,   // It was told that the task is lost.
  };

  Text host;
  Time launched;  // Never: the framework has only asked about this id.
  bool launch_lost = false;
  bool launch_unconnected = false;  // So an earlier fault is why it was lost.
  bool launch_refused = false;
  bool kill_asked = false;
  bool kill_arrived = false;
  bool was_given_up = false;
  std::optional<TaskState> end;  // Of the latest copy that has ended.
  std::optional<TaskState> told;
  Time told_at;
  Time asked_at;  // By name.
  Time wrong_since;
  std::vector<Copy> copies;  // Those that live.
  Receipt receipt;
  std::vector<TaskNote> notes;  // The latest.

  [[nodiscard]] bool lives() const { return !copies.empty(); }
  [[nodiscard]] View view() const;
  // Whether the framework waits for the task's end.
  [[nodiscard]] bool awaited() const;
  void tell(TaskState state, Time now);
  void note(TaskNote next);
};

}  // namespace meseta::harness
