// Simulation: runs a scenario with backends/sim and collects the results.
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

// The start time of correct simulated clocks. A replay needs the same one.
inline constexpr Time kSimulationStart{};

class MoneyWatch;
class RecordWatch;

class Simulation final : private Observer {
 public:
  struct Options {
    Observer* observer = nullptr;
    Checker* checker = nullptr;  // In addition to the checkers of every run.
    std::span<const Goal> goals = {};
    RunRecorder* recorder = nullptr;  // It is finished by outcome().
    WorldHost* host = nullptr;        // See WorldOptions.
    Time start = kSimulationStart;
    // Runs all checkers, and requires that master, agents and frameworks agree at the end. The
    // scenario must have full detail.
    bool all_checks = false;
    // If it is false, the summary lacks most waits of placed tasks, which only waits.csv shows.
    bool lists_all_waits = true;
  };

  // All arguments must outlive the simulation.
  Simulation(const Scenario& scenario, const Options& options, Progress& progress);
  ~Simulation() override;

  void run();
  // Instead of run(), for a host: the run has begun. Returns the times of it at which a part of a
  // goal begins or ends. Call note() just before each.
  [[nodiscard]] std::vector<Duration> begin();
  void note(Duration time);
  // Stops the run at once. There are no valid results then.
  void stop() { world_.stop(); }

  [[nodiscard]] const Dispatcher& dispatcher() const { return world_.dispatcher(); }

  // After the run.
  [[nodiscard]] RunOutcome outcome();
  // Returns the outcome as if the run ended now, and lets the run continue. It needs no recorder.
  [[nodiscard]] RunOutcome interim_outcome();

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;
  [[nodiscard]] World::Options options(Progress& progress, const Options& given);
  [[nodiscard]] bool light() const { return scenario_.detail == Scenario::Detail::Placement; }
  void show(Progress& progress, Time now, std::uint64_t events) const;
  void fill_more(Summary& summary) const;
  void add_removals(Summary& summary) const;
  [[nodiscard]] GoalParts::Totals totals(std::optional<std::uint32_t> framework) const;

  const Scenario& scenario_;
  Observer* observer_;
  RunRecorder* recorder_;
  GoalParts parts_;  // Of the goals.
  std::size_t goals_;
  Tally tally_;
  std::unique_ptr<CardWatch> cards_;      // Null: the cluster has no GPU cards.
  std::unique_ptr<VictimWatch> victims_;  // Null without preemption.
  std::optional<Stopwatch> failing_over_;
  Duration failover_wall_;  // The real time that the last failover took.
  World world_;
  WithheldWatch withheld_;
  std::optional<OutageWatch> outages_;  // From the start of the run.
  std::optional<ServiceWatch> services_;
  std::unique_ptr<RecordWatch> record_;
  std::unique_ptr<MoneyWatch> money_;  // Null without prices.
  std::unique_ptr<Views> views_;       // Null without Options::all_checks.
};

// Creates the components for a replay.
class ReplayCast {
 public:
  explicit ReplayCast(const Scenario& scenario);  // The scenario must outlive it.

  [[nodiscard]] ComponentFactory& factory() { return cast_; }

 private:
  Census census_;
  SimCast cast_;
};

}  // namespace meseta::planning
