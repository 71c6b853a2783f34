// Checker is the base class for checks of cluster-wide invariants, which are made from outside the
// engine.
//
// A checker is notified immediately of everything that the launcher does. From time to time between
// two events, and at the end of the run, World also shows it the tables of all components. With
// WorldOptions::thorough, a checker also sees the events that its watched() selects. A checker must
// not change the simulation, and its cost for each launch and each end of a task must be constant.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "backends/sim/checkers/event_filter.hpp"
#include "backends/sim/checkers/violations.hpp"
#include "backends/sim/launch_watch.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/resources/quantities.hpp"
#include "model/workload/census.hpp"

namespace meseta {

class Master;

// A snapshot of the tables of all components at one instant.
struct Sight {
  struct Leader {
    NodeId node;
    Quantities allocated;  // The leader's own running total of the resources that tasks use.
    // The sum of the resources of the live tasks and executors in the leader's tables.
    Quantities tasks;
    // The sum of the resources of the agents in the leader's table. One computer can appear there
    // as two agents.
    Quantities total;
    // The number of entries in each of the leader's tables.
    struct Known {
      std::size_t agents = 0;
      std::size_t frameworks = 0;
      std::size_t offers = 0;
      std::size_t tasks = 0;
      std::size_t calls = 0;  // The number of calls in the queues of rate limits.
    };
    Known known = {};
  };
  struct Framework {
    NodeId node;
    // All ids that the framework has had. Its counts continue when it gets a new id.
    std::vector<FrameworkId> ids;
    Census::Counts counts;
  };

  struct Agent {
    NodeId node;
    std::size_t tasks = 0;  // The number of tasks in the agent's table.
  };

  Time now;
  std::optional<Leader> leader;  // Empty while no master leads.
  Census::Counts counts;         // The task counts, summed over all frameworks.
  std::vector<Framework> frameworks;
  std::vector<Agent> agents = {};  // Empty unless WorldOptions::thorough is set.
  Time calm_since = {};            // See FaultPlan::calm_since().
};

// Returns a snapshot of the leader's tables. This walks over all of the leader's tasks.
Sight::Leader sight_of(NodeId node, const Master& leading);

class Checker : public LaunchWatch {
 public:
  // Sets the list to which violations are reported. Must be called before any other function.
  void report_to(Violations& violations) { violations_ = &violations; }

  virtual void look(const Sight& /*sight*/) {}
  // Called when a task of a job that is simulated as a whole is preempted. No KillTask message is
  // sent for such a task.
  virtual void preempted(const TaskId& /*task*/, const Ref<PreemptionCause>& /*cause*/, Time) {}
  // Called for each event that watched() selects, after the component has handled the event and
  // before the actions in `wants` are carried out. The time in `what` is from the component's own
  // clock, and `now` is the global time.
  virtual void handled(const Handled& /*what*/, std::span<const Want> /*wants*/, Time /*now*/) {}
  // Called when a backup of the masters' registry has been restored. `records` is the number of
  // records that remain. All masters have ended at this point.
  virtual void restored(std::size_t /*records*/, Time /*now*/) {}
  // Returns the kinds of events, sent messages and actions that this checker needs. handled() is
  // called for each event that matches at least one of them.
  [[nodiscard]] virtual EventFilter watched() const { return {}; }
  // Called when the leader of `epoch` is about to receive a compacted registry. `written` has the
  // records before the compaction.
  virtual void compacted(Epoch /*epoch*/, const std::vector<Record>& /*written*/) {}

 protected:
  void violated(Time now, NodeId node, const std::string& what) const {
    violations_->add(now, node, what);
  }

 private:
  Violations* violations_ = nullptr;
};

}  // namespace meseta
