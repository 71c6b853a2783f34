#include "engine/agent/past_victims.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace meseta::agent {

void PastVictims::add(PreemptedTask task, const Quantities& freed, Time now) {
  const PreemptionCause& cause = *task.cause;
  bool latest = !cause.group.empty();
  for (Entry& entry : entries_) {
    if (entry.task.framework != task.framework) continue;
    const PreemptionCause& other = *entry.task.cause;
    if (entry.task.task == task.task && other.at == cause.at) entry.task.room_unused = false;
    if (!entry.latest || other.group != cause.group) continue;
    entry.latest = std::tie(cause.at, cause.group_away) < std::tie(other.at, other.group_away);
    latest = !entry.latest;
  }
  task.ended = true;
  entries_.push_back({.task = std::move(task), .freed = freed, .ended = now, .latest = latest});
  prune();
  if (entries_.size() > kVictimsMax) entries_.erase(entries_.begin());
}

void PastVictims::record_launch(FrameworkId framework, Quantities launched) {
  for (Entry& entry : entries_) {
    if (launched.empty()) break;
    if (!entry.task.room_unused || entry.task.cause->framework != framework) continue;
    entry.task.room_unused = false;
    launched = launched - launched.min(entry.freed);
  }
  prune();
}

void PastVictims::age(Time from, Time to) {
  for (Entry& entry : entries_) {
    entry.age = entry.age + (to - std::max(from, entry.ended));
    if (entry.age > kFreedLifetime) entry.task.room_unused = false;
    if (entry.age > kGroupLifetime) entry.latest = false;
  }
  prune();
}

std::vector<PreemptedTask> PastVictims::list() const {
  std::vector<PreemptedTask> all;
  all.reserve(entries_.size());
  for (const Entry& entry : entries_) all.push_back(entry.task);
  return all;
}

void PastVictims::prune() {
  std::erase_if(entries_, [](const Entry& one) { return !one.task.room_unused && !one.latest; });
}

}  // namespace meseta::agent
