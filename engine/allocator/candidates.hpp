// Candidates is the set of agents that the next run examines, and the time of that run.
//
// An agent is idle if it has free resources. After a change an idle agent is examined by the next
// run, or by the first one from the next instant of the grid on. Then it is settled until something
// changes again.
//
//     ready      all idle agents, after a client was added or revived
//     freed      a task ended, an offer was rescinded, an agent or a total is new: one run for all
//     waiting    resources were declined, or a filter ended: until the next instant of the grid,
//                which is the same for all agents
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

  // The first grid instant after `t`.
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

  // Whether the agent is idle and does not wait for a later run.
  [[nodiscard]] bool settled(AgentSlot agent) const {
    return idle_.test(agent) && !waiting_.test(agent) && !freed_.test(agent);
  }
  // The first idle agent for which `wanted(agent)` is true, or kNoSlot.
  template <class Wanted>
  [[nodiscard]] AgentSlot first_idle(Wanted&& wanted) const {
    return idle_.first_where(wanted).value_or(kNoSlot);
  }
  template <class Visit>
  void for_each_idle(Visit&& visit) const {
    idle_.for_each(visit);
  }

  // Whether an agent waits for a later run.
  [[nodiscard]] bool any_later() const { return !freed_.empty() || !waiting_.empty(); }

  // These report changes on an agent. They have no effect unless it is idle.
  void ready(AgentSlot agent);
  void changed(AgentSlot agent, Time now);
  void freed(AgentSlot agent, Time now);
  void from(AgentSlot agent, Time grid, Time now);
  void all();
  // The same for all idle agents, needed when offers depend on the free resources of other agents.
  void all_changed(Time now);
  void all_freed(Time now);
  void all_from(Time grid, Time now);

  // The time of the next run, given the end of the next filter.
  [[nodiscard]] std::optional<Time> next(Time now, std::optional<Time> filter_end) const;

  // The time of the run that examines this agent, as things are. None if nothing has changed on it.
  [[nodiscard]] std::optional<Time> due(AgentSlot agent, Time now) const;

  // Moves the agents to examine now to `agents`, in the order of slots.
  void take(Time now, std::vector<AgentSlot>& agents);

 private:
  void ripen(Time now);
  void at_once(AgentSlot agent);
  void batched(AgentSlot agent, Time now);

  Duration interval_;
  std::optional<Duration> batch_;
  Bits idle_;
  Bits ready_;       // A part of idle_.
  Bits freed_;       // A part of idle_. Waits for batch_from_, or like waiting_ without batches.
  Bits waiting_;     // A part of idle_ without ready_. Waits for waiting_until_.
  Time batch_from_;  // A batch after the last run for freed agents.
  Time waiting_until_;
};

}  // namespace meseta
