// AwayGroup is the count of a group's tasks that were preempted and are not replaced. See
// AwayLimit.
//
// The group has a size from its latest preemption. A task that starts first replaces those that
// have failed since, and then a preempted one. So a new master needs only the figures of that
// preemption and the tasks that run. It cannot tell a task that is away from one that was replaced
// in a group that has shrunk since. So it takes these figures as unconfirmed, and forgets them in
// time.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/event/preemption.hpp"

namespace meseta::master {

class AwayGroup {
 public:
  std::uint32_t tasks = 0;  // That have not ended. The group is forgotten with the last.

  [[nodiscard]] std::uint32_t away() const {
    return std::min(away_, size_ - std::min(size_, running_));
  }

  void add_running() {
    ++running_;
    away_ = away();
    unconfirmed_away_ = std::min(unconfirmed_away_, away_);
  }
  // `wanted`: it has finished or its framework kills it, so none will run in its place.
  void remove_running(bool wanted) {
    --running_;
    if (wanted && size_ > 0) --size_;
  }
  // For a task that counts as running.
  void preempt(PreemptionCause& cause) {
    cause.group_size = size_ = running_ + away();
    cause.group_away = away_ = away() + 1;
    --running_;
    latest_ = cause.at;
  }
  // A preemption by an earlier master.
  void remember(const PreemptionCause& cause) {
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
  std::uint32_t unconfirmed_away_ = 0;  // The part of `away_` from an earlier master.
  Time latest_;
};

}  // namespace meseta::master
