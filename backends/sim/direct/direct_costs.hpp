// DirectCosts is the time that a master spends in the direct simulation, also on the messages that
// are left out there: acknowledgements, and the reconciliations that each driver makes at
// intervals.
//
// Reconciliations need no step. The number of tasks changes only in steps, so the first step after
// a quiet time charges all that have passed. Unlike drivers, which count the interval from their
// first task, it counts from the start of the run.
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
  // A message that would wait no longer than this is handled at once, which saves a step. Its work
  // still counts. It is far below the time that a task takes to start.
  static constexpr Duration kUnnoticed = microseconds(100);

  // The arguments must outlive this.
  DirectCosts(MasterCosts& costs, const DirectAgents& agents) : costs_(costs), agents_(agents) {}

  void begin(const ScenarioComponents& cast, Time start);
  // Charges the reconciliations up to now.
  void catch_up(NodeId master, Time now) {
    if (now >= due_) reconcile(master, now);
  }

  // When the master is done with a call that is sent now, by a framework that has so many tasks of
  // which the master has no record.
  [[nodiscard]] Time call(NodeId master, const Body& message, std::uint32_t unrecorded, Time now);
  // When it is done with so many updates. Empty: handle them at once. Else call read() at that
  // time.
  [[nodiscard]] std::optional<Time> updates(NodeId master, TaskState state, std::int64_t tasks,
                                            Time now) {
    return costs_.used() ? queue_updates(master, state, tasks, now) : std::nullopt;
  }
  void read() { --unread_; }
  // The time to send a message, or so many without items. It counts as spent.
  Duration send(NodeId master, const Body& message, Time now);
  void send(NodeId master, Kind kind, std::int64_t messages, Time now) {
    if (costs_.used()) costs_.occupy(master, costs_.spend_on(kind, messages), now);
  }

 private:
  // The frameworks that reconcile at one interval.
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
  Time due_ = kTimeMax;       // Of the earliest round.
  std::uint64_t unread_ = 0;  // While updates wait, no later one may overtake them.
};

}  // namespace meseta
