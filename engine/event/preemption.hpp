// PreemptionCause is why the master ends a task. AwayLimit is how a framework limits that.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"

namespace meseta {

// A task is away from its preemption until another task of its group runs in its place.
struct AwayLimit {
  Text group;                  // A name within the framework. It has nothing to do with TaskGroup.
  std::uint32_t away_max = 1;  // At least 1.

  friend bool operator==(const AwayLimit&, const AwayLimit&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("group", self.group);
    v("away_max", self.away_max);
  }
};

struct PreemptionCause {
  // The demand that needs the room.
  FrameworkId framework;
  Text role;
  Text shape;
  Priority priority = 0;
  bool loan = false;  // The victim uses what the role has lent.
  Time at;            // By the master's clock.
  // The victim.
  Priority victim_priority = 0;
  Duration run_time;  // From its launch to `at`.
  Duration grace;
  // Its AwayLimit's group after the preemption, so that a later master can keep the limit.
  Text group;
  std::uint32_t group_size = 0;  // With the tasks that are away.
  std::uint32_t group_away = 0;

  // For the victim's last update.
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

// What an agent tells a new master of a victim.
struct PreemptedTask {
  FrameworkId framework;
  Text task;
  Ref<PreemptionCause> cause;
  bool ended = false;
  bool room_unused = true;  // The demand may still wait for the room.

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
