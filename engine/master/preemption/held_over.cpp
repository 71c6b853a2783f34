#include "engine/master/preemption/held_over.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/preemption/preemptor.hpp"

namespace meseta::master {

namespace {

constexpr Duration kUnconfirmedAwaySpan = days(1);

void inherit_victim(State& m, Slot agent, const PreemptedTask& victim, bool awaited, Time now) {
  const Slot framework = m.frameworks.find(victim.framework);
  if (framework == kNoSlot) return;
  if (awaited && !victim.cause->group.empty()) {
    m.preemption->frameworks[framework].groups[victim.cause->group].inherit(*victim.cause);
    m.preemption->unconfirmed_away_end = now + kUnconfirmedAwaySpan;
  }
  const Slot task = victim.ended ? kNoSlot : m.tasks.find(framework, victim.task);
  if (task == kNoSlot || m.tasks[task].agent != agent || is_terminal(m.tasks[task].state)) return;
  m.preemption->causes[task] = victim.cause;
  m.tasks[task].kill_wanted = true;
  note_killed(m, task, victim.cause->grace, now);
}

// Returns the agents with held-over resources, ordered by the highest priority of their demands.
// The order matters, because a limit that several demands share may not be enough for all of them.
std::multimap<Priority, AgentId> agents_by_priority(const State& m) {
  std::multimap<Priority, AgentId> order;
  for (const auto& [agent, all] : m.preemption->held_over) {
    Priority highest = kPriorityMin;
    for (const HeldOver& held : all) {
      for (const WaitingShape& waiting :
           Allocator::PreemptionAccess(*m.allocator).shapes(held.framework, held.role))
        highest = std::max(highest, waiting.priority());
    }
    order.emplace(-highest, agent);  // The negated key puts the highest priority first.
  }
  return order;
}

// Updates how long held-over resources wait for their demand. The framework gets as much time to
// resubscribe as agents get to reregister (`recovery`), and then the time `hold` to send its demand
// again.
void prolong_wait(const State& m, HeldOver& held, Time now) {
  const Slot framework = m.frameworks.find(held.framework);
  if (framework == kNoSlot) {
    held.until = now;
  } else if (!held.resubscribed) {
    held.resubscribed = m.frameworks[framework].served();
    const PreemptionOptions& options = m.options.preemption;
    const Duration wait = timeout_for(m.options.externals, held.framework,
                                      held.resubscribed ? options.hold : options.recovery);
    held.until =
        held.resubscribed ? now + wait : std::max(held.until, m.preemption->elected + wait);
  }
}

}  // namespace

void inherit_preemptions(State& m, Slot agent, const RegisterAgent& message, bool awaited,
                         Time now) {
  const AgentId id = m.agents[agent].id;
  for (const PreemptedTask& victim : message.preempted) {
    if (!victim.cause) continue;
    inherit_victim(m, agent, victim, awaited, now);
    if (!awaited || !victim.room_unused) continue;
    const PreemptionCause& cause = *victim.cause;
    std::vector<HeldOver>& all = m.preemption->held_over[id];
    const auto same = [&](const HeldOver& one) {
      return one.framework == cause.framework && one.role == cause.role;
    };
    auto held = std::ranges::find_if(all, same);
    const Duration hold =
        timeout_for(m.options.externals, cause.framework, m.options.preemption.hold);
    if (held == all.end()) held = all.insert(held, {cause.framework, cause.role, now + hold});
    held->shapes.push_back(cause.shape);
  }
  if (m.preemption->held_over.contains(id)) Allocator::PreemptionAccess(*m.allocator).close(id);
  // Count the running tasks only at this point, when it is known which of them are victims.
  m.tasks.for_each(m.agents[agent].tasks, [&](Slot task) {
    if (m.tasks[task].state == TaskState::Killing) note_killed(m, task, {}, now);
    note_running(m, task);
  });
}

Time end_unconfirmed_away(State& m, Time now) {
  Preemption& p = *m.preemption;
  if (now < p.unconfirmed_away_end) return p.unconfirmed_away_end;
  for (auto& [slot, framework] : p.frameworks) {
    for (auto& [name, group] : framework.groups) group.forget_unconfirmed_away(UINT32_MAX);
  }
  ++p.events;
  return p.unconfirmed_away_end = kTimeMax;
}

Time grant_held_over(State& m, const Turn& turn) {
  Allocator::PreemptionAccess rooms(*m.allocator);
  std::optional<Preemptor> maker;
  Time next = kTimeMax;
  auto& agents = m.preemption->held_over;
  for (const auto& entry : agents_by_priority(m)) {
    const AgentId id = entry.second;
    const auto at = agents.find(id);
    const Slot agent = m.agents.find(id);
    for (HeldOver& held : at->second) prolong_wait(m, held, turn.now);
    std::vector<WaitingShape> served;
    std::erase_if(at->second, [&](const HeldOver& held) {
      if (agent == kNoSlot || !m.agents[agent].accounted) return true;
      const std::vector<WaitingShape> shapes = rooms.shapes(held.framework, held.role);
      if (shapes.empty() && turn.now < held.until) {
        next = std::min(next, held.until);
        return false;
      }
      rooms.open(id);
      if (!maker) maker.emplace(m, turn);
      Attempt::Pass pass;
      for (WaitingShape waiting : shapes) {
        const auto victims =
            static_cast<std::uint32_t>(std::ranges::count(held.shapes, waiting.shape().name));
        if (!can_be_offered(m, waiting.shape())) continue;
        if (victims > 0 || has_claim(m, waiting)) served.push_back(waiting);
        waiting.has_victims = true;
        maker->fill(waiting, agent, pass, victims);
      }
      return true;
    });
    // One victim can free enough for several copies. Hand out the rest only if no other demand
    // waits on this agent, because the rest may belong to that demand.
    for (const WaitingShape& waiting : served) {
      Attempt::Pass pass;
      if (maker && at->second.empty()) maker->fill(waiting, agent, pass);
    }
    if (!at->second.empty()) rooms.close(id);
    if (at->second.empty()) agents.erase(at);
  }
  return next;
}

}  // namespace meseta::master
