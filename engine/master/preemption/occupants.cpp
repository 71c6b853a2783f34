#include "engine/master/preemption/occupants.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta::master {

std::optional<Occupants::Entry> Occupants::entry_like(Slot agent, const Occupant& occupant) const {
  std::optional<Time> youngest;
  for (const Occupant& other : agents_[agent]) {
    if (other.standing != Occupant::Standing::Staying || other.priority != occupant.priority)
      continue;
    if (youngest < other.launched && other.role == occupant.role) youngest = other.launched;
  }
  if (!youngest) return std::nullopt;
  return Entry{occupant.priority, Time{} - *youngest, agent, occupant.role};
}

void Occupants::add(Slot agent, Occupant occupant) {
  if (agents_.size() <= agent) agents_.resize(agent + 1);
  if (occupant.standing == Occupant::Standing::Staying) {
    Entry own{occupant.priority, Time{} - occupant.launched, agent, occupant.role};
    const std::optional<Entry> others = entry_like(agent, occupant);
    if (others && own < *others) index_.erase(*others);
    if (!others || own < *others) index_.insert(std::move(own));
  } else if (occupant.standing == Occupant::Standing::Leaving) {
    leaving_.add(occupant.role, occupant.amounts);
    ++by_agent_[agent];
    deadlines_.emplace(occupant.deadline, agent, occupant.task);
  } else {
    overdue_.add(occupant.role, occupant.amounts);
  }
  agents_[agent].push_back(std::move(occupant));
}

Occupant Occupants::take(Slot agent, Slot task) {
  std::vector<Occupant>& all = agents_[agent];
  std::swap(all[static_cast<std::size_t>(&of(agent, task) - all.data())], all.back());
  Occupant occupant = std::move(all.back());
  all.pop_back();
  if (occupant.standing == Occupant::Standing::Staying) {
    const Entry own{occupant.priority, Time{} - occupant.launched, agent, occupant.role};
    const std::optional<Entry> others = entry_like(agent, occupant);
    if (!others || own < *others) index_.erase(own);
    if (others && own < *others) index_.insert(*others);
  } else if (occupant.standing == Occupant::Standing::Leaving) {
    leaving_.subtract(occupant.role, occupant.amounts);
    if (--by_agent_[agent] == 0) by_agent_.erase(agent);
    deadlines_.erase({occupant.deadline, agent, task});
  } else {
    overdue_.subtract(occupant.role, occupant.amounts);
  }
  return occupant;
}

const Occupant& Occupants::of(Slot agent, Slot task) const {
  const std::span<const Occupant> all = on(agent);
  const auto found = std::ranges::find(all, task, &Occupant::task);
  CHECK(found != all.end());
  return *found;
}

void Occupants::expire(Time now) {
  while (next_deadline() <= now) {
    const auto [deadline, agent, task] = *deadlines_.begin();
    Occupant occupant = take(agent, task);
    occupant.standing = Occupant::Standing::Overdue;
    add(agent, std::move(occupant));
  }
}

std::span<const Occupant> Occupants::on(Slot agent) const {
  if (agent >= agents_.size()) return {};
  return agents_[agent];
}

Time Occupants::last_deadline() const {
  return deadlines_.empty() ? Time{} : std::get<Time>(*deadlines_.rbegin());
}

Time Occupants::next_deadline() const {
  return deadlines_.empty() ? kTimeMax : std::get<Time>(*deadlines_.begin());
}

}  // namespace meseta::master
