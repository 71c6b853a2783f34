// DirectSteps is the queue of what the direct simulation does next.
//
// A step is no event: it has no number, and most have no body. Steps of one instant are done in the
// order in which they were added. A step cannot be removed, so the caller of pop() must check
// whether it is still valid.
#pragma once

#include <cstdint>
#include <span>

#include "engine/base/id.hpp"
#include "engine/event/body.hpp"
#include "engine/event/task_state.hpp"
#include "engine/loop/event_queue.hpp"

namespace meseta {

// A task of DirectAgents. It names no task once that one is removed.
struct DirectTaskId {
  std::uint32_t slot = 0;
  std::uint32_t generation = 0;
};

class DirectStep {
 public:
  enum class Kind : std::uint8_t {
    // These have a body. If that is a message of a framework or to one, they have its session.
    Call,     // It reaches the master. node() is the framework.
    News,     // It reaches the framework node().
    Start,    // The tasks of an Accept or a RunTask start on the agent node().
    Started,  // The master has read the updates about that.
    // These have a task and its last state.
    Death,   // It was killed, and ends.
    Report,  // Its agent sends the update about its end.
    Ended,   // The master has read the update about its end.
    // The framework node() may have asked to be woken now.
    Wake,
  };

  explicit DirectStep(const QueueEntry& entry) : entry_(entry) {}

  [[nodiscard]] Time at() const { return entry_.at; }
  [[nodiscard]] Kind kind() const { return static_cast<Kind>(entry_.target >> kNodeBits); }
  [[nodiscard]] NodeId node() const { return {entry_.target & ((1U << kNodeBits) - 1)}; }
  [[nodiscard]] bool has_body() const { return kind() <= Kind::Started; }
  // Call it exactly once for a step that was popped.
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

  // `at` must not be before the time of the last popped step.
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
  // For prefetching only.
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
