// AwayGroup counts the tasks of an AwayLimit group that are "away", which means preempted and not
// yet replaced.
//
// The group's size is recorded at each preemption. A task that starts is taken to replace first the
// tasks that have failed since then, and only after that a preempted task. So a new master needs
// only the numbers from the latest preemption and the tasks that are running. However, it cannot
// tell a task that is still away from a task that was replaced before the group shrank. So it
// treats these numbers as unconfirmed, and discards them after some time.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/event/preemption.hpp"

namespace meseta::master {

class AwayGroup {
 public:
  // The number of the group's tasks that have not ended. The group is deleted when this reaches 0.
  std::uint32_t tasks = 0;

  [[nodiscard]] std::uint32_t away() const {
    return std::min(away_, size_ - std::min(size_, running_));
  }

  void add_running() {
    ++running_;
    away_ = away();
    unconfirmed_away_ = std::min(unconfirmed_away_, away_);
  }
  // Records that a task has stopped running. `wanted` is true if the task finished or its framework
  // killed it. No replacement is expected then, so the group shrinks.
  void remove_running(bool wanted) {
    --running_;
    if (wanted && size_ > 0) --size_;
  }
  // Records the preemption of a task that was counted by add_running(), and writes the group's new
  // numbers into `cause`.
  void preempt(PreemptionCause& cause) {
    cause.group_size = size_ = running_ + away();
    cause.group_away = away_ = away() + 1;
    --running_;
    latest_ = cause.at;
  }
  // Takes over the numbers from a preemption by an earlier master, unless a later preemption is
  // already known.
  void inherit(const PreemptionCause& cause) {
    if (cause.at < latest_ || (cause.at == latest_ && cause.group_away < away_)) return;
    latest_ = cause.at;
    size_ = cause.group_size;
    away_ = cause.group_away;
    unconfirmed_away_ = away_ = away();
  }
  void forget_unconfirmed_away(std::uint32_t most) {
    const std::uint32_t forgotten = std::min({most, unconfirmed_away_, away_});
    away_ -= forgotten;
    unconfirmed_away_ -= forgotten;
  }

 private:
  std::uint32_t running_ = 0;
  std::uint32_t size_ = 0;
  std::uint32_t away_ = 0;
  // The part of `away_` that was taken over from an earlier master.
  std::uint32_t unconfirmed_away_ = 0;
  Time latest_;
};

}  // namespace meseta::master
