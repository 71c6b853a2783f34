// SimJobs is the JobHost of a simulated framework: it tells Usage and the checkers of its tasks.
//
// A task that stands for a whole job has no single agent. The checkers then get its end, and one
// launch with all its resources on each agent. If the framework is alone, RangeCapacity takes the
// place of these launches.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/checkers/checkers.hpp"
#include "backends/sim/checkers/range_capacity.hpp"
#include "backends/sim/faults/process_control.hpp"
#include "backends/sim/master_costs.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "model/workload/census.hpp"
#include "model/workload/job_host.hpp"

namespace meseta {

class World;

class SimJobs final : public JobHost, private Agenda::Doer {
 public:
  struct Options {
    std::uint32_t framework = 0;
    bool joins = false;
    bool alone =
        false;  // Only its tasks run, and it meets the agents in the order of their numbers.
  };

  // The other arguments must outlive this.
  SimJobs(Options options, World& world, const ProcessControl& control, const SimClock& clock,
          SimLauncher& launcher, Checkers& checkers, Census& census, MasterCosts& costs);

  [[nodiscard]] bool joins_tasks() const override { return options_.joins; }
  void meet(std::uint32_t agent, AgentId id) override;
  void lose(std::uint32_t agent) override;
  void run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
           Duration delay) override;
  void kill(std::uint32_t job, Duration delay) override;
  void preempt(std::uint32_t job, const Victims& victims, Duration delay, TaskState state) override;

  // The computer of this agent's process ends.
  void vanish(NodeId node);

 private:
  using Piece = JobPieces::Piece;
  struct Agent {
    AgentId id;
    NodeId node;
  };
  struct Job {
    JobPieces pieces;
    std::vector<Ref<TaskInfo>> tasks;
    Time placed;
    Duration delay;  // From then until it starts.
    Time started;
    Time ends = kTimeMax;
    TaskState state = TaskState::Finished;
    std::uint32_t mark = 0;  // Of the valid agenda entry.
    bool launched = false;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void plan(std::uint64_t id, Job& job, Time at);
  // Its tasks on these agents do not start.
  void drop(Job& job, const std::set<std::uint32_t>& agents);
  void launch(std::uint64_t id, Job& job);
  void count_messages(const Job& job, TaskState state);
  void begin(const Job& job, const Piece& piece);
  // Without `state` the computer has ended, so nothing is reported.
  void end(const Job& job, const Piece& piece, std::optional<TaskState> state);
  void tell_framework(std::uint32_t agent);
  [[nodiscard]] NodeId framework_node() const;
  // The framework times its jobs by its own clock.
  [[nodiscard]] Time after(Time from, Duration span) const;
  // The joined tasks of the piece take their room, or give it back.
  void occupy(const Job& job, const Piece& piece, bool takes);
  // Calls `act` for each task of the piece, or once for all if they are joined.
  template <class Act>
  void for_runs(const Job& job, const Piece& piece, Act act) const;

  Options options_;
  World& world_;
  const ProcessControl& control_;
  const SimClock& clock_;
  SimLauncher& launcher_;
  Checkers& checkers_;
  Census& census_;
  MasterCosts& costs_;
  Agenda::DoerId doer_;
  std::vector<Agent> agents_;  // By number.
  std::map<NodeId, std::uint32_t> numbers_;
  std::set<std::uint32_t> down_;       // Agents, until they are met again.
  std::map<std::uint64_t, Job> jobs_;  // A victim is one, too, with an id above all of jobs.
  std::uint32_t marks_ = 0;
  RangeCapacity capacity_;
};

}  // namespace meseta
