// Checkers holds all checkers of a run and the violations that they have found.
//
// Capacity and conservation are always checked. The other checkers inspect every event, which is
// slow, so they run only after watch() is called.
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
  // `first` is the place of the first agent. `cast` must outlive this object.
  Checkers(const ScenarioComponents& cast, Place first, Time start);

  // Adds a checker, which must outlive this object.
  void add(Checker& checker);
  void own(std::unique_ptr<Checker> checker);
  // Adds the checkers that inspect events, and starts observing the dispatcher of the scenario's
  // world. Each event is also passed on to `next`, unless that is null. All arguments except
  // `scenario` must outlive this object.
  void watch(Dispatcher& dispatcher, const SimClock& clock, const Scenario& scenario,
             Observer* next);

  void launched(const Run& run, Time now) override;
  void preempted(const TaskId& task, const Ref<PreemptionCause>& cause, Time now);
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;
  // Prefetches the memory that is read when a task ends on the agent at `place`.
  void prefetch(Place place) const;
  void look(const Sight& sight);
  void restored(std::size_t records, Time now);
  // Returns the shortfalls of services that ShortfallMeter has measured. The result is empty before
  // watch() is called, and if the scenario has no services.
  [[nodiscard]] std::vector<Shortfall> shortfalls(Time now) const;
  void compacted(Epoch epoch, const std::vector<Record>& written);
  // Records a violation that was detected by code other than a checker.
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
  const SimClock* clock_ = nullptr;  // Null until watch() is called.
  Observer* next_ = nullptr;
  const ShortfallMeter* meter_ = nullptr;
};

}  // namespace meseta
