// World is a simulated cluster, built from a scenario and a seed.
//
// Every process of the scenario is a component on a single Loop, whose ports are implemented by the
// simulator. A process runs at a place, which is a computer. A process that restarts keeps its
// disk, clock and links, but gets a new node id.
//
// The run ends after the scenario's duration. If the scenario has no duration, the run ends when no
// task can change any more, or when the remaining tasks wait for offers that never come. It then
// continues for WorldOptions::linger, so that the last messages arrive.
//
// Observing the world adds no events, because the time series for a report are sampled between
// events.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/sim/checkers/checkers.hpp"
#include "backends/sim/drive.hpp"
#include "backends/sim/failover_watch.hpp"
#include "backends/sim/faults/faults.hpp"
#include "backends/sim/sim_cast.hpp"
#include "backends/sim/sim_election.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "backends/sim/sim_network.hpp"
#include "backends/sim/sim_process.hpp"
#include "backends/sim/sim_store.hpp"
#include "backends/sim/stuck_watch.hpp"
#include "backends/sim/world_options.hpp"
#include "model/results/series.hpp"

namespace meseta {

class DirectSimulation;
class SimHandover;
class SimJobs;
class SimRouters;
class SimVolumes;

class World final : private ProcessControl, private Inboxes::Gate {
 public:
  using Options = WorldOptions;

  // The scenario and the census must outlive the world.
  World(const Scenario& scenario, Census& census, Options options);
  ~World();

  // With WorldOptions::assembled, runs until all agents have registered or a minute has passed, and
  // then starts the run. Does nothing if the run has already started.
  void assemble();
  void run();
  // Runs up to and including `until`, or to the end of the run if that is earlier.
  void run_until(Time until);
  // Stops the run. If this is called while an event is handled, that event is the last one.
  void stop() { stopped_ = true; }
  [[nodiscard]] bool over() const { return ended_; }
  // Returns true if the run was ended because its waiting tasks can never be placed.
  [[nodiscard]] bool stuck() const { return stuck_.stuck(); }
  // Adds a checker, which must outlive the world.
  void add_checker(Checker& checker) { checkers_.add(checker); }

  [[nodiscard]] Time start() const { return options_.start; }
  [[nodiscard]] Time now() const { return clock_.now(); }
  // Returns the time at which the run ended, not counting WorldOptions::linger. Returns the current
  // time if the run has not ended.
  [[nodiscard]] Time end() const { return ended_ ? end_ : now(); }

  [[nodiscard]] const Scenario& scenario() const { return scenario_; }
  [[nodiscard]] const ScenarioComponents& cast() const { return cast_; }
  [[nodiscard]] Loop& loop() { return loop_; }
  [[nodiscard]] const Loop& loop() const { return loop_; }
  [[nodiscard]] const Dispatcher& dispatcher() const { return loop_.dispatcher(); }
  [[nodiscard]] const Usage& usage() const { return launcher_.usage(); }
  [[nodiscard]] const Series& series() const { return series_; }
  [[nodiscard]] const FaultPlan& faults() const { return faults_->plan(); }
  [[nodiscard]] const Failover& failover() const { return failover_.last(); }

  // These functions return the component of the process with the given index, or null while that
  // process is down.
  [[nodiscard]] const Master* master(std::uint32_t index) const;
  [[nodiscard]] const Agent* agent(std::uint32_t index) const;
  [[nodiscard]] const Driver* scheduler(std::uint32_t index) const;
  // policy() and framework_id() return the framework's policy and id even while its scheduler
  // process is down.
  [[nodiscard]] const SchedulerPolicy* policy(std::uint32_t index) const {
    return cast_.policy(index);
  }
  [[nodiscard]] FrameworkId framework_id(std::uint32_t index) const;
  // Returns all ids that the framework with this index has had, without duplicates.
  [[nodiscard]] std::vector<FrameworkId> framework_ids(std::uint32_t index) const;
  // Returns the master that holds the election's lease, or null if there is none or its process is
  // down.
  [[nodiscard]] const Master* leader() const override;
  // Returns the statistics of all master processes in the run, including those that have ended, as
  // add() in master_totals.hpp sums them.
  [[nodiscard]] MasterStats master_stats() const;
  [[nodiscard]] const MasterLoad& master_load() const { return network_.master_costs().load(); }
  [[nodiscard]] std::uint32_t agents_up() const { return agents_up_; }

  // Returns a description of each violation that the checkers have found.
  [[nodiscard]] std::vector<std::string> violations() const {
    return checkers_.violations().texts();
  }
  // Returns the shortfalls of services that ShortfallMeter has measured. The result is empty
  // without WorldOptions::thorough.
  [[nodiscard]] std::vector<Shortfall> shortfalls() const { return checkers_.shortfalls(now()); }

 private:
  friend class WorldHost;
  using Process = SimProcess;

  void vanish(Boot::Role role, std::uint32_t index) override;
  void end(Boot::Role role, std::uint32_t index) override;
  void boot(Boot::Role role, std::uint32_t index) override;
  void pause(Boot::Role role, std::span<const std::uint32_t> indices) override;
  void resume(Boot::Role role, std::span<const std::uint32_t> indices) override;
  void reformat(Boot::Role role, std::uint32_t index) override;
  [[nodiscard]] Seat seat(Boot::Role role, std::uint32_t index) const override;
  [[nodiscard]] Skew skew(Boot::Role role, std::uint32_t index) const override;
  [[nodiscard]] std::optional<std::uint32_t> leading_master() const override;
  void clean_up_process(Boot::Role role, Process& gone);
  [[nodiscard]] bool lets_through(NodeId node, SessionId session, Time now) const override;
  void charge_calls();
  Process& process(Boot::Role role, std::uint32_t index);
  [[nodiscard]] const Process& process(Boot::Role role, std::uint32_t index) const;
  [[nodiscard]] Place place(Boot::Role role, std::uint32_t index) const;
  void boot_cluster();
  void begin_now();
  void begin();
  [[nodiscard]] bool turn(Time until);
  void after_turn();
  void finish();
  [[nodiscard]] Point point() const;
  [[nodiscard]] Sight snapshot() const;
  void inspect();

  const Scenario& scenario_;
  Census& census_;
  Options options_;
  Choices choices_;
  SimCast cast_;

  SimClock clock_;
  Agenda agenda_;
  Loop loop_{clock_};
  SimNetwork network_;
  SimStore store_;
  Checkers checkers_;
  SimLauncher launcher_;
  SimElection election_;
  FailoverWatch failover_;
  std::unique_ptr<Faults> faults_;
  std::shared_ptr<SimVolumes> volumes_;  // Null if no framework uses volumes.
  // Null unless the scenario simulates handovers of leadership (see has_leader_failover()).
  std::shared_ptr<SimHandover> handover_;
  // The masters, then the agents, then the schedulers. Their components hold message bodies that
  // belong to loop_, so this field must be declared after loop_.
  std::vector<Process> processes_;

  // The time at which the simulation stops, or kTimeMax while that is unknown. It is known from the
  // start if the scenario has a duration.
  Time stop_at_ = kTimeMax;
  Time end_;
  StuckWatch stuck_;
  bool ended_ = false;
  bool stopped_ = false;
  std::uint32_t agents_up_ = 0;
  bool rate_limited_ =
      false;        // True if the scenario has rate limits and messages take time to handle.
  NodeId charged_;  // The leader whose calls are counted in calls_charged_.
  // The number of calls that the leader `charged_` has taken from its rate-limit queues.
  std::uint64_t calls_charged_ = 0;
  std::uint64_t turns_ = 0;
  // The value of turns_ from which on the next call of inspect() is due.
  std::uint64_t next_inspection_ = 0;
  MasterStats past_stats_;  // The summed statistics of the master processes that have ended.
  Series series_;
  // The simulation that replaces messages with `detail: placement`. Null if the scenario is
  // simulated in full detail.
  std::shared_ptr<DirectSimulation> direct_;
  // One job host for each framework whose jobs are simulated as a whole instead of task by task.
  std::vector<std::shared_ptr<SimJobs>> jobs_;
  std::shared_ptr<SimRouters> routers_;  // Null without a private network.
};

}  // namespace meseta
