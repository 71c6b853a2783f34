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

std::uint32_t RoomChecker::holds_for(const ShapeKey& key) const {
  return static_cast<std::uint32_t>(std::ranges::count(holds_, key, &Hold::key));
}

void RoomChecker::await_leaving(Hold& hold) const {
  hold.session = ledger().leader().agents().at(hold.agent).session;
  for (const auto& [task, leaving] : ledger().leaving()) {
    if (ledger().live_task(task)->agent == hold.agent) hold.awaited.insert(task);
  }
}

void RoomChecker::add_holds(Time clock, Time now) {
  const PreemptionOptions& options = ledger().policy().preemption;
  std::set<std::pair<ShapeKey, AgentId>> seen;
  for (const auto& [id, key] : ledger().changes().victims) {
    const LeaderBooks::Task& task = *ledger().live_task(id);
    if (!ledger().is_unthrottled(key.framework) || !ledger().shapes().contains(key)) continue;
    if (!seen.emplace(key, task.agent).second) continue;
    if (holds_for(key) >= ledger().waiting(key)) {
      report_violation(now, "in vain: task " + id.name.str() + " was preempted for " + key.str() +
                                ", which waits for " + std::to_string(ledger().waiting(key)) +
                                " copies and has capacity for " + std::to_string(holds_for(key)));
    }
    holds_.push_back(
        {.key = key,
         .shape = ledger().shapes().at(key).shape,
         .agent = task.agent,
         .victim = id,
         .until = clock + std::min(task.info->kill_grace, options.grace_max) + options.hold});
    await_leaving(holds_.back());
  }
}

// Returns the agent's resources that are neither offered nor used by a task. Tasks that are being
// killed do not count as using resources.
Quantities RoomChecker::unclaimed(AgentId agent) const {
  Quantities free = ledger().leader().agents().at(agent).total.ordinary();
  for (const auto& [id, task] : ledger().leader().tasks()) {
    if (task.agent == agent && !is_terminal(task.latest) && !ledger().leaving().contains(id))
      free -= task.info->resources->ordinary();
  }
  for (const auto& [id, copies] : ledger().offers()) {
    if (copies.agent == agent) free -= ledger().leader().offers().at(id).resources.ordinary();
  }
  return free;
}

// Takes over the rooms of earlier leaders on an agent that reregisters. A room is kept only if the
// agent reports its victim, because a kill can be lost with its master and an agent can forget a
// victim. A room is also dropped if the agent reports victims of other demands, because several
// demands can share the freed capacity.
void RoomChecker::inherit(const RegisterAgent& message, Time clock) {
  Quantities free = unclaimed(message.agent);
  for (const Hold& hold : earlier_holds_) {
    if (hold.agent != message.agent) continue;
    bool reported = false;
    bool alone = true;
    for (const PreemptedTask& victim : message.preempted) {
      if (!victim.room_unused) continue;
      reported = reported || TaskId{victim.framework, victim.task} == hold.victim;
      alone = alone && victim.cause->framework == hold.key.framework &&
              victim.cause->shape == hold.key.shape;
    }
    if (!reported || !alone || !free.contains(hold.shape->resources.scalars())) continue;
    free -= hold.shape->resources.scalars();
    holds_.push_back({.key = hold.key,
                      .shape = hold.shape,
                      .agent = hold.agent,
                      .victim = hold.victim,
                      .until = clock + ledger().policy().preemption.hold,
                      .inherited = true,
                      .has_demand = false});
    await_leaving(holds_.back());
  }
}

void RoomChecker::settle(const PreemptionBooks::Copies& offered) {
  for (std::uint32_t i = 0; i < offered.count; ++i) {
    const auto hold = std::ranges::find_if(holds_, [&](const Hold& one) {
      return one.key == offered.key && one.agent == offered.agent;
    });
    if (hold == holds_.end()) return;
    holds_.erase(hold);
  }
}

bool RoomChecker::excused(Hold& hold, Time clock) const {
  const ShapeKey& key = hold.key;
  if (!ledger().offerable(hold.agent) ||
      ledger().leader().agents().at(hold.agent).session != hold.session)
    return true;
  if (!ledger().is_unthrottled(key.framework) || ledger().changes().lowered.contains(key))
    return true;
  if (!ledger().leader().info(key.framework)) return true;
  const bool full = hold.inherited ? hold.has_demand && hold.awaited.empty() : hold.reminders > 1;
  if (clock >= hold.until && !full) return true;
  std::erase_if(hold.awaited,
                [&](const TaskId& task) { return ledger().live_task(task) == nullptr; });
  const auto wanted = ledger().shapes().find(key);
  if (wanted == ledger().shapes().end()) {
    // The shape counts as withdrawn if the framework has sent this leader a demand without it.
    return hold.has_demand || std::ranges::any_of(ledger().shapes(), [&](const auto& other) {
             return other.first.framework == key.framework;
           });
  }
  if (!ledger().wants_offers(key.framework, key.role) || !(*wanted->second.shape == *hold.shape))
    return true;
  hold.has_demand = true;
  // An inherited room is excused if the new leader has already found capacity elsewhere, or if an
  // offer would exceed a quota limit.
  return hold.inherited &&
         (ledger().waiting(key) < holds_for(key) || !ledger().within_limits(key, true));
}

bool RoomChecker::overdue(Hold& hold, Time clock) const {
  if (hold.inherited || !hold.awaited.empty() || clock < hold.next_reminder) return false;
  hold.next_reminder = clock + kReminderInterval;
  hold.reminders = ledger().within_limits(hold.key, true) ? hold.reminders + 1 : 0;
  return hold.reminders > kRemindersMax;
}

void RoomChecker::check_event(const Handled& what, Time now) {
  const PreemptionBooks::Changes& changes = ledger().changes();
  if (changes.elected) {
    earlier_holds_.insert(earlier_holds_.end(), holds_.begin(), holds_.end());
    holds_.clear();
  }
  if (changes.registered.valid() && what.event.body.is<RegisterAgent>() &&
      what.event.body.as<RegisterAgent>().agent == changes.registered)
    inherit(what.event.body.as<RegisterAgent>(), what.now);
  std::erase_if(earlier_holds_, [&](const Hold& hold) {
    const auto agent = ledger().leader().agents().find(hold.agent);
    return agent == ledger().leader().agents().end() ||
           agent->second.standing != LeaderBooks::Standing::Awaited;
  });
  for (const PreemptionBooks::Copies& offered : changes.offered) settle(offered);
  std::vector<Hold> open;
  for (Hold& hold : holds_) {
    if (excused(hold, what.now)) continue;
    if (hold.inherited && !changes.offered.empty() &&
        !unclaimed(hold.agent).contains(hold.shape->resources.scalars())) {
      report_violation(now, "in vain: task " + hold.victim.name.str() + " was preempted for " +
                                hold.key.str() +
                                ", but the new leader has offered the freed capacity to others");
    } else if (overdue(hold, what.now)) {
      report_violation(now, "in vain: task " + hold.victim.name.str() + " was preempted for " +
                                hold.key.str() +
                                ", which has not been offered the freed capacity on agent " +
                                to_string(hold.agent));
    } else {
      open.push_back(hold);
    }
  }
  holds_ = std::move(open);
  add_holds(what.now, now);
}

}  // namespace meseta
