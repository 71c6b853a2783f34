// PastVictims remembers the preempted tasks that have ended on an agent, so that the agent can
// report them to a new master.
//
// A victim is remembered for two reasons: the resources that it freed have not been used yet (for
// at most kFreedLifetime), or it is the latest victim of its AwayLimit group (for at most
// kGroupLifetime). Only time during which the agent has a master counts toward these limits,
// because no task can be launched without a master.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/event/preemption.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta::agent {

class PastVictims {
 public:
  static constexpr Duration kFreedLifetime = minutes(5);
  static constexpr Duration kGroupLifetime = days(1);
  // The maximum number of victims. If there are more, the oldest victim is removed.
  static constexpr std::size_t kVictimsMax = 1024;

  void add(PreemptedTask task, const Quantities& freed, Time now);
  // Records that `framework` has launched a task with the resources `launched`. The resources that
  // victims freed for this framework are marked as used, oldest first, until they cover the task.
  void record_launch(FrameworkId framework, Quantities launched);
  // Adds the interval from `from` to `to`, during which the agent had a master, to the age of each
  // victim, and removes the victims that have expired.
  void age(Time from, Time to);

  [[nodiscard]] std::vector<PreemptedTask> list() const;

 private:
  struct Entry {
    PreemptedTask task;
    Quantities freed;
    Time ended;
    Duration age;
    bool latest = false;  // True if this is the most recent victim of its AwayLimit group.
  };

  void prune();

  std::vector<Entry> entries_;  // The victims, oldest first.
};

}  // namespace meseta::agent
