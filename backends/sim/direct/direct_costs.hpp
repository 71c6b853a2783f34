// DirectCosts accounts for the time that a master spends on messages in the direct simulation
// (`detail: placement`). It includes the messages that this simulation omits: acknowledgements, and
// the periodic reconciliations of each scheduler driver.
//
// Reconciliations need no simulation step of their own. The number of tasks changes only in steps,
// so the first step after a quiet period charges all reconciliations that fell into that period.
// The reconciliation interval is counted from the start of the run, whereas a real driver counts it
// from its first task.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "backends/sim/direct/direct_agents.hpp"
#include "backends/sim/master_costs.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class DirectCosts {
 public:
  // A message that would wait no longer than this is handled at once, which saves a step. Its cost
  // is still charged. The value is far below the time that a task takes to start.
  static constexpr Duration kNegligibleWait = microseconds(100);

  // The arguments must outlive this object.
  DirectCosts(MasterCosts& costs, const DirectAgents& agents) : costs_(costs), agents_(agents) {}

  void begin(const ScenarioComponents& cast, Time start);
  // Charges the master for all reconciliations that were due up to `now`.
  void catch_up(NodeId master, Time now) {
    if (now >= due_) reconcile(master, now);
  }

  // Charges the master for a call that a framework sends now, and returns the time at which the
  // master is done with it. `unrecorded` is the number of the framework's tasks of which the master
  // has no record.
  [[nodiscard]] Time charge_call(NodeId master, const Body& message, std::uint32_t unrecorded,
                                 Time now);
  // Charges the master for the updates of `tasks` tasks. Returns nothing if the caller should
  // handle the updates at once. Otherwise returns the time at which the master is done with them,
  // and the caller must call read() at that time.
  [[nodiscard]] std::optional<Time> charge_updates(NodeId master, TaskState state,
                                                   std::int64_t tasks, Time now) {
    return costs_.used() ? queue_updates(master, state, tasks, now) : std::nullopt;
  }
  void read() { --unread_; }
  // These functions charge the master for sending messages. The first takes one message and returns
  // its cost. The second takes a number of messages of one kind, and adds no cost per item.
  Duration charge_send(NodeId master, const Body& message, Time now);
  void charge_send(NodeId master, Kind kind, std::int64_t messages, Time now) {
    if (costs_.used()) costs_.occupy(master, costs_.spend_on(kind, messages), now);
  }

 private:
  // A group of frameworks that reconcile at the same interval.
  struct Round {
    Duration interval;
    Time next;
    std::vector<std::uint32_t> frameworks;
  };

  void reconcile(NodeId master, Time now);
  [[nodiscard]] std::optional<Time> queue_updates(NodeId master, TaskState state,
                                                  std::int64_t tasks, Time now);

  MasterCosts& costs_;
  const DirectAgents& agents_;
  std::vector<Round> rounds_;
  Time due_ = kTimeMax;  // The time at which the earliest round is due.
  // The number of batches of updates that wait for read(). While any batch waits, later updates
  // must wait too, so that they do not overtake it.
  std::uint64_t unread_ = 0;
};

}  // namespace meseta
