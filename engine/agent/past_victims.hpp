// PastVictims is what an agent remembers, for a later master, of preempted tasks that have ended.
//
// A victim is kept while its room is unused, and while it is the latest one of its away group.
// Only time with a master counts against these, as no room can be used without one.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/event/preemption.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta::agent {

class PastVictims {
 public:
  static constexpr Duration kRoomSpan = minutes(5);
  static constexpr Duration kGroupSpan = days(1);
  static constexpr std::size_t kVictimsMax = 1024;  // Beyond it the oldest is forgotten.

  void add(PreemptedTask task, const Quantities& room, Time now);
  // A launch takes the oldest rooms that were made for its framework, until they cover it.
  void use(FrameworkId framework, Quantities launched);
  // The agent has had a master between these times.
  void age(Time from, Time to);

  [[nodiscard]] std::vector<PreemptedTask> list() const;

 private:
  struct Entry {
    PreemptedTask task;
    Quantities room;
    Time ended;
    Duration age;
    bool latest = false;  // Of its away group.
  };

  void prune();

  std::vector<Entry> entries_;  // The oldest first.
};

}  // namespace meseta::agent
