// RoomChecker checks that no task is preempted without benefit. A "room" is the capacity that
// preemption frees on one agent for at least one copy of a shape.
//
//  1. A shape gets no more rooms than it has waiting copies. The rooms made by an earlier leader
//     count if their agent reports them in time, so a failover must not preempt additional tasks.
//  2. When the victims have ended, the shape is offered on their agent.
//  3. A new leader offers a room that an agent has reported only to the shape it was made for.
//
// The rules stop applying to a room if the demand is lowered or suppressed, if the framework or the
// agent disconnects, if the operator takes the agent out of service or lowers a limit, or if the
// victims still run when the master's hold on the room expires.
#pragma once

#include <set>
#include <vector>

#include "backends/sim/checkers/preemption_books.hpp"

namespace meseta {

class RoomChecker final : public PreemptionRule {
 public:
  using PreemptionRule::PreemptionRule;

 private:
  // The capacity that the preemptions of one event free on an agent, enough for at least one copy
  // of a shape.
  struct Hold {
    ShapeKey key;
    Ref<DemandShape> shape;
    AgentId agent;
    SessionId session;  // The agent's session at the time when the room was recorded.
    TaskId victim;      // One of the tasks that were preempted to make the room.
    std::set<TaskId> awaited;
    // The time at which the master's hold on the room expires. Like `next_reminder`, it is on the
    // leader's clock.
    Time until;
    Time next_reminder;
    std::uint32_t reminders = 0;
    bool inherited = false;  // True if an earlier leader made the room.
    bool has_demand = true;  // True if the current leader has received the demand for the shape.
  };

  void check_event(const Handled& what, Time now) override;
  void add_holds(Time clock, Time now);
  void await_leaving(Hold& hold) const;
  void inherit(const RegisterAgent& message, Time clock);
  void settle(const PreemptionBooks::Copies& offered);
  [[nodiscard]] std::uint32_t holds_for(const ShapeKey& key) const;
  [[nodiscard]] Quantities unclaimed(AgentId agent) const;
  [[nodiscard]] bool excused(Hold& hold, Time clock) const;
  [[nodiscard]] bool overdue(Hold& hold, Time clock) const;

  std::vector<Hold> holds_;
  // The rooms of earlier leaders whose agents have not reregistered yet.
  std::vector<Hold> earlier_holds_;
};

}  // namespace meseta
