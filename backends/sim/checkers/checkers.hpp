// Checkers is all checkers of a run, with the violations they found.
//
// Capacity and conservation are always checked. The other checkers look at every event, which is
// slow, and run only after watch().
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/sim/checkers/checker_list.hpp"
#include "backends/sim/checkers/shortfall.hpp"
#include "backends/sim/sim_clock.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class ShortfallMeter;

class Checkers final : public LaunchWatch, private Observer {
 public:
  // `first`: the place of the first agent. The cast must outlive this.
  Checkers(const ScenarioComponents& cast, Place first, Time start);

  // Adds a checker, which must outlive this.
  void add(Checker& checker);
  void own(std::unique_ptr<Checker> checker);
  // Observes the dispatcher of this scenario's world, and shows each event to `next` as well, if
  // there is one. All but the scenario must outlive this.
  void watch(Dispatcher& dispatcher, const SimClock& clock, const Scenario& scenario,
             Observer* next);

  void launched(const Run& run, Time now) override;
  void preempted(const TaskId& task, const Ref<PreemptionCause>& cause, Time now);
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;
  // Loads the memory for the end of a task on this agent.
  void prefetch(Place place) const;
  void look(const Sight& sight);
  void restored(std::size_t records, Time now);
  // Empty before watch(), or without services.
  [[nodiscard]] std::vector<Shortfall> shortfalls(Time now) const;
  void compacted(Epoch epoch, const std::vector<Record>& written);
  // What was found by other means than a checker.
  void violated(Time now, NodeId node, const std::string& what) {
    violations_.add(now, node, what);
  }

  [[nodiscard]] const Violations& violations() const { return violations_; }

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;

  const ScenarioComponents& cast_;
  Violations violations_;
  std::vector<std::unique_ptr<Checker>> owned_;
  CheckerList checker_list_;
  const SimClock* clock_ = nullptr;  // Null before watch().
  Observer* next_ = nullptr;
  const ShortfallMeter* meter_ = nullptr;
};

}  // namespace meseta
