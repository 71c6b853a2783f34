// World is a simulated cluster, built from a scenario and a seed.
//
// Every process of the scenario is a component on one Loop, whose ports are the simulator's. A
// process runs at a place (a computer). If it restarts it has the same disk, clock and links, but
// is a new node.
//
// The run ends at the scenario's duration. Without one it ends when no task can change any more, or
// only by offers that do not come, and goes on for `linger`, so that the last messages arrive.
//
// Observation adds no events: the series of a report are sampled between two events.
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

  // With WorldOptions::assembled: runs until all agents have registered, which starts the run.
  void assemble();
  void run();
  // Runs up to and including `until`, or to the end of the run if that is earlier.
  void run_until(Time until);
  // Ends the run. During an event, that event is the last one.
  void stop() { stopped_ = true; }
  [[nodiscard]] bool over() const { return over_; }
  // The waiting tasks can never be placed.
  [[nodiscard]] bool stuck() const { return stuck_.stuck(); }
  // The checker must outlive this.
  void add_checker(Checker& checker) { checkers_.add(checker); }

  [[nodiscard]] Time start() const { return options_.start; }
  [[nodiscard]] Time now() const { return clock_.now(); }
  // The end of the run without the linger; now if it has not ended.
  [[nodiscard]] Time end() const { return over_ ? end_ : now(); }

  [[nodiscard]] const Scenario& scenario() const { return scenario_; }
  [[nodiscard]] const ScenarioComponents& cast() const { return cast_; }
  [[nodiscard]] Loop& loop() { return loop_; }
  [[nodiscard]] const Loop& loop() const { return loop_; }
  [[nodiscard]] const Dispatcher& dispatcher() const { return loop_.dispatcher(); }
  [[nodiscard]] const Usage& usage() const { return launcher_.usage(); }
  [[nodiscard]] const Series& series() const { return series_; }
  [[nodiscard]] const FaultPlan& faults() const { return faults_->plan(); }
  [[nodiscard]] const Failover& failover() const { return failover_.last(); }

  // The component of a process; null while it is down.
  [[nodiscard]] const Master* master(std::uint32_t index) const;
  [[nodiscard]] const Agent* agent(std::uint32_t index) const;
  [[nodiscard]] const Driver* scheduler(std::uint32_t index) const;
  // Also while the process is down: the policy and the id stay.
  [[nodiscard]] const SchedulerPolicy* policy(std::uint32_t index) const {
    return cast_.policy(index);
  }
  [[nodiscard]] FrameworkId framework_id(std::uint32_t index) const;
  // All ids that it has had, each once.
  [[nodiscard]] std::vector<FrameworkId> framework_ids(std::uint32_t index) const;
  // The master that was elected last; null if it is down.
  [[nodiscard]] const Master* leader() const override;
  // The sum over all masters' processes of the run.
  [[nodiscard]] MasterStats master_stats() const;
  [[nodiscard]] const MasterLoad& master_load() const { return network_.master_costs().load(); }
  [[nodiscard]] std::uint32_t agents_up() const { return agents_up_; }

  [[nodiscard]] std::vector<std::string> violations() const {  // What the checkers found.
    return checkers_.violations().texts();
  }
  // Only with WorldOptions::thorough.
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
  void bury(Boot::Role role, Process& gone);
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
  [[nodiscard]] Sight sight() const;
  void look();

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
  std::shared_ptr<SimVolumes> volumes_;    // Null if no framework uses volumes.
  std::shared_ptr<SimHandover> handover_;  // Null unless hands_over().
  std::vector<Process> processes_;  // Masters, agents, schedulers. They use bodies of the loop.

  Time last_ = kTimeMax;  // When the run ends; known from the start if it has a duration.
  Time end_;
  StuckWatch stuck_;
  bool over_ = false;
  bool stopped_ = false;
  std::uint32_t agents_up_ = 0;
  bool limited_ = false;             // Calls have rate limits and take time.
  NodeId charged_;                   // The leader whose calls are counted in calls_charged_.
  std::uint64_t calls_charged_ = 0;  // Calls from queues that it has served.
  std::uint64_t turns_ = 0;
  std::uint64_t next_look_ = 0;  // In turns.
  MasterStats past_;             // The sum over masters that have ended.
  Series series_;
  std::shared_ptr<DirectSimulation> direct_;    // Null in full detail.
  std::vector<std::shared_ptr<SimJobs>> jobs_;  // Of the frameworks whose jobs run as a whole.
  std::shared_ptr<SimRouters> routers_;         // Null without a private network.
};

}  // namespace meseta
