// DirectSteps is the time-ordered queue of the future steps of the direct simulation.
//
// A step is not an event: it has no event number, and most steps have no message body. Steps of the
// same instant run in the order in which they were added. A step cannot be cancelled, so the caller
// of pop() must check whether the step is still valid.
#pragma once

#include <cstdint>
#include <span>

#include "engine/base/id.hpp"
#include "engine/event/body.hpp"
#include "engine/event/task_state.hpp"
#include "engine/loop/event_queue.hpp"

namespace meseta {

// Identifies a task of DirectAgents. After the task is removed, the id matches no task.
struct DirectTaskId {
  std::uint32_t slot = 0;
  std::uint32_t generation = 0;
};

class DirectStep {
 public:
  enum class Kind : std::uint8_t {
    // The first four kinds have a message body. If that message is to or from a framework, the step
    // also has the framework's session.
    Call,     // A call of the framework node() reaches the master.
    Message,  // A message from the master reaches the framework node().
    Start,    // The tasks of an Accept or a RunTask start on the agent node().
    Started,  // The master has read the updates that say that these tasks have started.
    // The next three kinds have a task and its final state.
    Death,   // A killed task ends.
    Report,  // The agent sends the update about the task's end.
    Ended,   // The master has read the update about the task's end.
    // The framework node() is woken, unless it has changed its wake-up time since.
    Wake,
  };

  explicit DirectStep(const QueueEntry& entry) : entry_(entry) {}

  [[nodiscard]] Time at() const { return entry_.at; }
  [[nodiscard]] Kind kind() const { return static_cast<Kind>(entry_.target >> kNodeBits); }
  [[nodiscard]] NodeId node() const { return {entry_.target & ((1U << kNodeBits) - 1)}; }
  [[nodiscard]] bool has_body() const { return kind() <= Kind::Started; }
  // Takes ownership of the step's body. Call this exactly once for each popped step that has a
  // body.
  [[nodiscard]] Body take_body() const {
    return Body::adopt(reinterpret_cast<BodyHeader*>(static_cast<std::uintptr_t>(entry_.handle)));
  }
  [[nodiscard]] SessionId session() const { return {entry_.session}; }
  [[nodiscard]] DirectTaskId task() const {
    return {static_cast<std::uint32_t>(entry_.handle),
            static_cast<std::uint32_t>(entry_.handle >> 32U)};
  }
  [[nodiscard]] TaskState state() const { return static_cast<TaskState>(entry_.session); }

  static constexpr unsigned kNodeBits = 24;

 private:
  QueueEntry entry_;
};

class DirectSteps {
 public:
  using Kind = DirectStep::Kind;

  DirectSteps() = default;
  DirectSteps(const DirectSteps&) = delete;
  DirectSteps& operator=(const DirectSteps&) = delete;
  ~DirectSteps() {
    while (!queue_.empty()) {
      const DirectStep step = pop();
      if (step.has_body()) static_cast<void>(step.take_body());
    }
  }

  // Adds a step. `at` must not be before the time of the last popped step.
  void add(Time at, Kind kind, NodeId node, Body body, SessionId session) {
    push(at, kind, node, reinterpret_cast<std::uintptr_t>(body.release()), session.value);
  }
  void add(Time at, Kind kind, DirectTaskId task, TaskState state) {
    push(at, kind, NodeId{0}, std::uint64_t{task.generation} << 32U | task.slot,
         static_cast<std::uint32_t>(state));
  }
  void add_wake(Time at, NodeId framework) { push(at, Kind::Wake, framework, 0, 0); }

  [[nodiscard]] Time next() const { return queue_.next(); }
  [[nodiscard]] DirectStep pop() { return DirectStep(queue_.pop()); }
  // Returns the steps that will probably be popped next. Use the result only for prefetching.
  [[nodiscard]] std::span<const QueueEntry> upcoming() const { return queue_.upcoming(); }

 private:
  void push(Time at, Kind kind, NodeId node, std::uint64_t handle, std::uint32_t more) {
    queue_.push({.at = at,
                 .number = ++added_,
                 .handle = handle,
                 .target = static_cast<std::uint32_t>(kind) << DirectStep::kNodeBits | node.value,
                 .session = more});
  }

  EventQueue queue_;
  std::uint64_t added_ = 0;
};

}  // namespace meseta
