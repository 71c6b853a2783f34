// Simulation runs a scenario on the simulator in backends/sim, and collects the results.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "backends/sim/world.hpp"
#include "model/results/summary.hpp"
#include "model/scenario/scenario.hpp"
#include "planning/run/card_watch.hpp"
#include "planning/run/goal_parts.hpp"
#include "planning/run/outage_watch.hpp"
#include "planning/run/progress.hpp"
#include "planning/run/run_outcome.hpp"
#include "planning/run/service_watch.hpp"
#include "planning/run/stopwatch.hpp"
#include "planning/run/tally.hpp"
#include "planning/run/victim_watch.hpp"
#include "planning/run/withheld_watch.hpp"

namespace meseta {
class Views;
}  // namespace meseta

namespace meseta::planning {

// The time at which simulated clocks start, unless they are skewed. A replay must use the same
// start time.
inline constexpr Time kSimulationStart{};

class MoneyWatch;
class RecordWatch;

class Simulation final : private Observer {
 public:
  struct Options {
    Observer* observer = nullptr;
    // An optional checker that runs in addition to the standard checkers.
    Checker* checker = nullptr;
    std::span<const Goal> goals = {};
    // An optional recorder for the report. outcome() calls its finish().
    RunRecorder* recorder = nullptr;
    WorldHost* host = nullptr;  // An optional host that drives the simulation. See WorldOptions.
    Time start = kSimulationStart;
    // If true, all checkers run, and the master, agents and frameworks must agree about the state
    // at the end. The scenario must have `detail: full`.
    bool all_checks = false;
    // If false, the summary omits most waits of tasks that were eventually placed. Only waits.csv
    // needs these waits.
    bool lists_all_waits = true;
  };

  // All arguments must outlive the simulation.
  Simulation(const Scenario& scenario, const Options& options, Progress& progress);
  ~Simulation() override;

  void run();
  // A WorldHost that drives the simulation itself calls this instead of run(), once the run has
  // begun. Returns the times, measured from the start, at which the time window of a goal begins or
  // ends. The host must call snapshot_totals() just before each of these times.
  [[nodiscard]] std::vector<Duration> begin();
  void snapshot_totals(Duration time);
  // Stops the run immediately. The results are not valid afterwards.
  void stop() { world_.stop(); }

  [[nodiscard]] const Dispatcher& dispatcher() const { return world_.dispatcher(); }

  // Returns the results. Call this after the run has ended.
  [[nodiscard]] RunOutcome outcome();
  // Returns the results as if the run ended now, and lets the run continue. Options::recorder must
  // be null.
  [[nodiscard]] RunOutcome interim_outcome();

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;
  [[nodiscard]] World::Options options(Progress& progress, const Options& given);
  [[nodiscard]] bool is_placement_only() const {
    return scenario_.detail == Scenario::Detail::Placement;
  }
  void show_progress(Progress& progress, Time now, std::uint64_t events) const;
  void add_violations(Summary& summary) const;
  void add_outages(Summary& summary) const;
  void add_warnings(Summary& summary) const;
  void add_failover(Summary& summary) const;
  void add_removals(Summary& summary) const;
  [[nodiscard]] GoalParts::Totals totals(std::optional<std::uint32_t> framework) const;

  const Scenario& scenario_;
  Observer* observer_;
  RunRecorder* recorder_;
  GoalParts parts_;  // The measurements for goals that apply only to a time window.
  std::size_t goals_;
  Tally tally_;
  // The record of GPU use, or null if the cluster has no GPU cards.
  std::unique_ptr<CardWatch> cards_;
  // The record of preempted tasks, or null if preemption is disabled.
  std::unique_ptr<VictimWatch> victims_;
  std::optional<Stopwatch> failing_over_;
  Duration failover_wall_;  // The wall-clock time that the latest master failover took.
  World world_;
  WithheldWatch withheld_;
  std::optional<OutageWatch> outages_;  // The record of outages. It is created when the run begins.
  std::optional<ServiceWatch> services_;
  std::unique_ptr<RecordWatch> record_;
  // The record of costs, or null if the scenario has no prices.
  std::unique_ptr<MoneyWatch> money_;
  // Checks that all components agree at the end. It is null unless Options::all_checks is set.
  std::unique_ptr<Views> views_;
};

// ReplayCast creates the masters, agents and frameworks of a scenario, to replay a history file
// with them.
class ReplayCast {
 public:
  explicit ReplayCast(const Scenario& scenario);  // `scenario` must outlive this object.

  [[nodiscard]] ComponentFactory& factory() { return components_; }

 private:
  Census census_;
  SimCast components_;
};

}  // namespace meseta::planning
