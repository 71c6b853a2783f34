// Checker is an invariant of the whole cluster that is checked from outside of the engine.
//
// It sees at once what the launcher does, and from time to time the tables of all components (see
// World): between two events, and at the end. With WorldOptions::thorough it also sees the events
// that watched() names. It changes nothing. Its cost per launch and end is constant.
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

// What the tables of the components say at one instant.
struct Sight {
  struct Leader {
    NodeId node;
    Quantities allocated;  // Its running count.
    Quantities tasks;      // The sum over the live tasks of its table.
    Quantities total;      // The sum over the agents of its table. A computer may be two of them.
    // The sizes of its tables.
    struct Known {
      std::size_t agents = 0;
      std::size_t frameworks = 0;
      std::size_t offers = 0;
      std::size_t tasks = 0;
      std::size_t calls = 0;  // In the queues of rate limits.
    };
    Known known = {};
  };
  struct Framework {
    NodeId node;
    std::vector<FrameworkId> ids;  // All ids it has had: its counts go on under a new one.
    Census::Counts counts;
  };

  struct Agent {
    NodeId node;
    std::size_t tasks = 0;  // In its table.
  };

  Time now;
  std::optional<Leader> leader;  // None while nobody leads.
  Census::Counts counts;         // Of all frameworks.
  std::vector<Framework> frameworks;
  std::vector<Agent> agents = {};  // Only with WorldOptions::thorough.
  Time calm_since = {};            // See FaultPlan::calm_since().
};

// Walks the master's table of tasks.
Sight::Leader sight_of(NodeId node, const Master& leading);

class Checker : public LaunchWatch {
 public:
  // Must be called first.
  void report_to(Violations& violations) { violations_ = &violations; }

  virtual void look(const Sight& /*sight*/) {}
  // A task of a whole job becomes a victim. No KillTask says so.
  virtual void preempted(const TaskId& /*task*/, const Ref<PreemptionCause>& /*cause*/, Time) {}
  // Called for each event that watched() names, after the component has handled it and before its
  // wants are carried out. `what` has the time of the component's clock, `now` the true time.
  virtual void handled(const Handled& /*what*/, std::span<const Want> /*wants*/, Time /*now*/) {}
  // A backup of the masters' registry was restored, with so many of its records. All masters have
  // ended.
  virtual void restored(std::size_t /*records*/, Time /*now*/) {}
  // The checker is shown events with at least one of these.
  [[nodiscard]] virtual EventFilter watched() const { return {}; }
  // The leader of this epoch will get a compacted form of these records.
  virtual void compacted(Epoch /*epoch*/, const std::vector<Record>& /*written*/) {}

 protected:
  void violated(Time now, NodeId node, const std::string& what) const {
    violations_->add(now, node, what);
  }

 private:
  Violations* violations_ = nullptr;
};

}  // namespace meseta
