#include "backends/sim/checkers/room_checker.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace meseta {

namespace {

// A leader can be paused at any time, so elapsed time alone does not show that an offer is late.
// The offer is late only after the leader has handled more than this number of events, each at
// least kReminderInterval after the previous.
constexpr std::uint32_t kRemindersMax = 3;
constexpr Duration kReminderInterval = seconds(1);

}  // namespace

std::uint32_t RoomChecker::rooms_for(const ShapeKey& key) const {
  return static_cast<std::uint32_t>(std::ranges::count(rooms_, key, &Room::key));
}

void RoomChecker::await_leaving(Room& room) const {
  room.session = books().leader().agents().at(room.agent).session;
  for (const auto& [task, leaving] : books().leaving()) {
    if (books().live(task)->agent == room.agent) room.awaited.insert(task);
  }
}

void RoomChecker::make_rooms(Time clock, Time now) {
  const PreemptionOptions& options = books().policy().preemption;
  std::set<std::pair<ShapeKey, AgentId>> made;
  for (const auto& [id, key] : books().news().victims) {
    const LeaderBooks::Task& task = *books().live(id);
    if (!books().certain(key.framework) || !books().shapes().contains(key)) continue;
    if (!made.emplace(key, task.agent).second) continue;
    if (rooms_for(key) >= books().waiting(key)) {
      broken(now, "in vain: task " + id.name.str() + " was ended for " + key.str() +
                      ", which waits for " + std::to_string(books().waiting(key)) +
                      " copies and has capacity for " + std::to_string(rooms_for(key)));
    }
    rooms_.push_back(
        {.key = key,
         .shape = books().shapes().at(key).shape,
         .agent = task.agent,
         .victim = id,
         .until = clock + std::min(task.info->kill_grace, options.grace_max) + options.hold});
    await_leaving(rooms_.back());
  }
}

// Returns the agent's resources that are neither offered nor used by a task. Tasks that are being
// killed do not count as using resources.
Quantities RoomChecker::unclaimed(AgentId agent) const {
  Quantities free = books().leader().agents().at(agent).total.ordinary();
  for (const auto& [id, task] : books().leader().tasks()) {
    if (task.agent == agent && !is_terminal(task.latest) && !books().leaving().contains(id))
      free -= task.info->resources->ordinary();
  }
  for (const auto& [id, copies] : books().offers()) {
    if (copies.agent == agent) free -= books().leader().offers().at(id).resources.ordinary();
  }
  return free;
}

// Takes over the rooms of earlier leaders on an agent that reregisters. A room is kept only if the
// agent reports its victim, because a kill can be lost with its master and an agent can forget a
// victim. A room is also dropped if the agent reports victims of other demands, because several
// demands can share the freed capacity.
void RoomChecker::inherit(const RegisterAgent& message, Time clock) {
  Quantities free = unclaimed(message.agent);
  for (const Room& room : earlier_) {
    if (room.agent != message.agent) continue;
    bool reported = false;
    bool alone = true;
    for (const PreemptedTask& victim : message.preempted) {
      if (!victim.room_unused) continue;
      reported = reported || TaskId{victim.framework, victim.task} == room.victim;
      alone = alone && victim.cause->framework == room.key.framework &&
              victim.cause->shape == room.key.shape;
    }
    if (!reported || !alone || !free.contains(room.shape->resources.scalars())) continue;
    free -= room.shape->resources.scalars();
    rooms_.push_back({.key = room.key,
                      .shape = room.shape,
                      .agent = room.agent,
                      .victim = room.victim,
                      .until = clock + books().policy().preemption.hold,
                      .inherited = true,
                      .asked = false});
    await_leaving(rooms_.back());
  }
}

void RoomChecker::settle(const PreemptionBooks::Copies& offered) {
  for (std::uint32_t i = 0; i < offered.count; ++i) {
    const auto room = std::ranges::find_if(rooms_, [&](const Room& one) {
      return one.key == offered.key && one.agent == offered.agent;
    });
    if (room == rooms_.end()) return;
    rooms_.erase(room);
  }
}

bool RoomChecker::excused(Room& room, Time clock) const {
  const ShapeKey& key = room.key;
  if (!books().offerable(room.agent) ||
      books().leader().agents().at(room.agent).session != room.session)
    return true;
  if (!books().certain(key.framework) || books().news().lowered.contains(key)) return true;
  if (!books().leader().info(key.framework)) return true;
  const bool full = room.inherited ? room.asked && room.awaited.empty() : room.reminders > 1;
  if (clock >= room.until && !full) return true;
  std::erase_if(room.awaited, [&](const TaskId& task) { return books().live(task) == nullptr; });
  const auto wanted = books().shapes().find(key);
  if (wanted == books().shapes().end()) {
    // The shape counts as withdrawn if the framework has sent this leader a demand without it.
    return room.asked || std::ranges::any_of(books().shapes(), [&](const auto& other) {
             return other.first.framework == key.framework;
           });
  }
  if (!books().listens(key.framework, key.role) || !(*wanted->second.shape == *room.shape))
    return true;
  room.asked = true;
  // An inherited room is excused if the new leader has already found capacity elsewhere, or if an
  // offer would exceed a quota limit.
  return room.inherited &&
         (books().waiting(key) < rooms_for(key) || !books().within_limits(key, true));
}

bool RoomChecker::overdue(Room& room, Time clock) const {
  if (room.inherited || !room.awaited.empty() || clock < room.next_reminder) return false;
  room.next_reminder = clock + kReminderInterval;
  room.reminders = books().within_limits(room.key, true) ? room.reminders + 1 : 0;
  return room.reminders > kRemindersMax;
}

void RoomChecker::judge(const Handled& what, Time now) {
  const PreemptionBooks::News& news = books().news();
  if (news.elected) {
    earlier_.insert(earlier_.end(), rooms_.begin(), rooms_.end());
    rooms_.clear();
  }
  if (news.registered.valid() && what.event.body.is<RegisterAgent>() &&
      what.event.body.as<RegisterAgent>().agent == news.registered)
    inherit(what.event.body.as<RegisterAgent>(), what.now);
  std::erase_if(earlier_, [&](const Room& room) {
    const auto agent = books().leader().agents().find(room.agent);
    return agent == books().leader().agents().end() ||
           agent->second.standing != LeaderBooks::Standing::Awaited;
  });
  for (const PreemptionBooks::Copies& offered : news.offered) settle(offered);
  std::vector<Room> open;
  for (Room& room : rooms_) {
    if (excused(room, what.now)) continue;
    if (room.inherited && !news.offered.empty() &&
        !unclaimed(room.agent).contains(room.shape->resources.scalars())) {
      broken(now, "in vain: task " + room.victim.name.str() + " was ended for " + room.key.str() +
                      ", but the new leader has offered the freed capacity to others");
    } else if (overdue(room, what.now)) {
      broken(now, "in vain: task " + room.victim.name.str() + " has ended for " + room.key.str() +
                      ", which is not offered the freed capacity on agent " +
                      to_string(room.agent));
    } else {
      open.push_back(room);
    }
  }
  rooms_ = std::move(open);
  make_rooms(what.now, now);
}

}  // namespace meseta
