// Candidates tracks which agents the next allocation run must examine, and when that run is due.
//
// An agent is "idle" if it can be offered and has enough free resources for an offer. After a
// change, an idle agent is in one of the groups below until a run examines it. After that run the
// agent is "settled" until something changes again. The "grid" is the multiples of the allocation
// interval.
//
//     ready      examined by a run that is due immediately. All idle agents become ready when a
//                client is added or revived
//     freed      examined together by the next batched run, because a task ended, an offer was
//                rescinded, or the agent or its total is new
//     waiting    examined at the next instant of the grid, which is the same for all agents,
//                because resources were declined or a filter expired
#pragma once

#include <optional>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class Candidates {
 public:
  // See AllocatorOptions for `interval` and `batch`.
  Candidates(Duration interval, std::optional<Duration> batch)
      : interval_(interval), batch_(batch) {}

  // Returns the first multiple of the allocation interval that is later than `t`.
  [[nodiscard]] Time grid_after(Time t) const;

  void set_idle(AgentSlot agent, bool idle) {
    if (idle) return idle_.set(agent);
    idle_.clear(agent);
    ready_.clear(agent);
    freed_.clear(agent);
    waiting_.clear(agent);
  }
  [[nodiscard]] bool idle(AgentSlot agent) const { return idle_.test(agent); }
  [[nodiscard]] bool none_idle() const { return idle_.empty(); }

  // Returns true if the agent has enough free resources for an offer and is not waiting for a later
  // allocation run.
  [[nodiscard]] bool settled(AgentSlot agent) const {
    return idle_.test(agent) && !waiting_.test(agent) && !freed_.test(agent);
  }
  // Returns the first idle agent for which `wanted(agent)` is true, or kNoSlot if there is none.
  template <class Wanted>
  [[nodiscard]] AgentSlot first_idle(Wanted&& wanted) const {
    return idle_.first_where(wanted).value_or(kNoSlot);
  }
  template <class Visit>
  void for_each_idle(Visit&& visit) const {
    idle_.for_each(visit);
  }

  // Returns true if any agent is waiting for a later allocation run.
  [[nodiscard]] bool any_later() const { return !freed_.empty() || !waiting_.empty(); }

  // These functions schedule an idle agent to be examined by an allocation run, and ignore other
  // agents. ready() schedules the agent immediately, and from() at the time `grid`. changed() and
  // freed() schedule it for the next batched run. If batching is off, changed() schedules it
  // immediately and freed() at the next multiple of the interval. all() is ready() for all idle
  // agents.
  void ready(AgentSlot agent);
  void changed(AgentSlot agent, Time now);
  void freed(AgentSlot agent, Time now);
  void from(AgentSlot agent, Time grid, Time now);
  void all();
  // These functions are changed(), freed() and from() for all idle agents. They are needed when the
  // offers of one agent depend on the free resources of other agents, as with quotas.
  void all_changed(Time now);
  void all_freed(Time now);
  void all_from(Time grid, Time now);

  // Returns the time of the next allocation run, or no value if no run is needed. `filter_end` is
  // the time at which the next filter expires.
  [[nodiscard]] std::optional<Time> next(Time now, std::optional<Time> filter_end) const;

  // Returns the time of the next allocation run that will examine this agent. Returns no value if
  // the agent is not scheduled because nothing has changed on it.
  [[nodiscard]] std::optional<Time> due(AgentSlot agent, Time now) const;

  // Appends the agents that a run at `now` must examine to `agents`, ordered by slot, and removes
  // them from the schedule.
  void take(Time now, std::vector<AgentSlot>& agents);

 private:
  void promote_waiting(Time now);
  void add_ready(AgentSlot agent);
  void add_batched(AgentSlot agent, Time now);

  Duration interval_;
  std::optional<Duration> batch_;
  Bits idle_;
  Bits ready_;  // The idle agents that a run must examine immediately.
  // The idle agents that wait for the batched run at `batch_from_`. Always empty if batching is
  // off, because `waiting_` is used instead.
  Bits freed_;
  Bits waiting_;  // The idle agents that wait until `waiting_until_`. None of them is in `ready_`.
  // The earliest time of the next run for `freed_` agents: one batch duration after the previous
  // such run.
  Time batch_from_;
  Time waiting_until_;
};

}  // namespace meseta
