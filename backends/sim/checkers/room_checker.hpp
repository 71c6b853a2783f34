// RoomChecker is the check that no task is ended in vain.
//
//  1. No more rooms are made for a shape than it has copies that wait. The rooms of an earlier
//     leader count if their agent reports them in time, so a failover ends no further task.
//  2. When the victims have ended, the shape is offered on their agent.
//  3. A new leader offers such a reported room to nobody else.
//
// A room is excused if the demand is lowered or suppressed, if framework or agent disconnect, if
// the operator takes the agent or lowers a limit, and if the victims outlast the hold.
#pragma once

#include <set>
#include <vector>

#include "backends/sim/checkers/preemption_books.hpp"

namespace meseta {

class RoomChecker final : public PreemptionRule {
 public:
  using PreemptionRule::PreemptionRule;

 private:
  // What one event has made for a shape on an agent: room for at least one copy.
  struct Room {
    ShapeKey key;
    Ref<DemandShape> shape;
    AgentId agent;
    SessionId session;  // Of the agent.
    TaskId victim;      // One of them.
    std::set<TaskId> awaited;
    Time until;  // By the leader's clock, like the next.
    Time next_reminder;
    std::uint32_t reminders = 0;
    bool inherited = false;  // An earlier leader has made it.
    bool asked = true;       // This leader has got the demand.
  };

  void judge(const Handled& what, Time now) override;
  void make_rooms(Time clock, Time now);
  void await_leaving(Room& room) const;
  void inherit(const RegisterAgent& message, Time clock);
  void settle(const PreemptionBooks::Copies& offered);
  [[nodiscard]] std::uint32_t rooms_for(const ShapeKey& key) const;
  [[nodiscard]] Quantities unclaimed(AgentId agent) const;
  [[nodiscard]] bool excused(Room& room, Time clock) const;
  [[nodiscard]] bool overdue(Room& room, Time clock) const;

  std::vector<Room> rooms_;
  std::vector<Room> earlier_;  // Those of earlier leaders whose agents are not back.
};

}  // namespace meseta
