// PreemptionCause describes why the master preempts a task. AwayLimit lets a framework limit how
// many of its tasks are preempted at a time.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"

namespace meseta {

// Limits how many tasks of a group may be "away" at the same time. A task is away from the time of
// its preemption until another task of its group runs in its place.
struct AwayLimit {
  // The name of the group, which applies within one framework. It is unrelated to TaskGroup.
  Text group;
  // The maximum number of the group's tasks that may be away at the same time. At least 1.
  std::uint32_t away_max = 1;

  friend bool operator==(const AwayLimit&, const AwayLimit&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("group", self.group);
    v("away_max", self.away_max);
  }
};

struct PreemptionCause {
  // The next four fields identify the demand that needs the preempted task's resources.
  FrameworkId framework;
  Text role;
  Text shape;
  Priority priority = 0;
  // True if the task is preempted because it uses resources that `role` has lent from its quota
  // guarantee.
  bool loan = false;
  Time at;  // The time of the preemption, on the master's clock.
  // The remaining fields describe the preempted task.
  Priority victim_priority = 0;
  Duration run_time;  // How long the task had been running, from its launch until `at`.
  Duration grace;
  // The group in the task's AwayLimit. This field and the next two record the group's state just
  // after the preemption, so that a later leader can enforce the limit.
  Text group;
  // The number of tasks in the group, including tasks that are preempted and not yet replaced.
  std::uint32_t group_size = 0;
  std::uint32_t group_away = 0;

  // Returns the message for the final status update of the preempted task.
  [[nodiscard]] Text message() const {
    return Text((loan ? "Preempted to return a loan to the role '"
                      : "Preempted for a higher priority of the role '") +
                role.str() + "'");
  }
  friend bool operator==(const PreemptionCause&, const PreemptionCause&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("role", self.role);
    v("shape", self.shape);
    v("priority", self.priority);
    v("loan", self.loan);
    v("at", self.at);
    v("victim_priority", self.victim_priority);
    v("run_time", self.run_time);
    v("grace", self.grace);
    v("group", self.group);
    v("group_size", self.group_size);
    v("group_away", self.group_away);
  }
};

// A preempted task, as an agent reports it when it reregisters with a master.
struct PreemptedTask {
  FrameworkId framework;
  Text task;
  Ref<PreemptionCause> cause;
  bool ended = false;
  // True if the demand that caused the preemption may still be waiting for the task's resources.
  bool room_unused = true;

  friend bool operator==(const PreemptedTask&, const PreemptedTask&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("cause", self.cause);
    v("ended", self.ended);
    v("room_unused", self.room_unused);
  }
};

}  // namespace meseta
