// SimJobs is the JobHost of a simulated framework. It runs the framework's jobs without agent
// processes, and reports their tasks to Usage and to the checkers.
//
// If tasks are joined, one task represents all tasks of a job, so it has no single agent. The
// checkers then see the end of that task, and one launch on each agent with all resources that the
// job uses there. If the framework is alone in the cluster, RangeCapacity checks the capacity
// instead, and the checkers see no launches.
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
    // True if only this framework's tasks run in the cluster, and add_agent() is called for the
    // agents in the order of their numbers.
    bool alone = false;
  };

  // All arguments except `options` must outlive this object.
  SimJobs(Options options, World& world, const ProcessControl& control, const SimClock& clock,
          SimLauncher& launcher, Checkers& checkers, Census& census, MasterCosts& costs);

  [[nodiscard]] bool joins_tasks() const override { return options_.joins; }
  void add_agent(std::uint32_t agent, AgentId id) override;
  void lose_agent(std::uint32_t agent) override;
  void run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
           Duration delay) override;
  void kill(std::uint32_t job, Duration delay) override;
  void preempt(std::uint32_t job, const Victims& victims, Duration delay, TaskState state) override;

  // Called when the computer of the agent process `node` ends. Ends the tasks on that agent and
  // notifies the framework.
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
    Duration delay;  // The time from `placed` until the job's tasks start.
    Time started;
    Time ends = kTimeMax;
    TaskState state = TaskState::Finished;
    // The mark of the job's current agenda entry. Entries with another mark are ignored.
    std::uint32_t mark = 0;
    bool launched = false;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void schedule(std::uint64_t id, Job& job, Time at);
  // Removes from a job that has not been launched the tasks that it has on these agents.
  void drop(Job& job, const std::set<std::uint32_t>& agents);
  void launch(std::uint64_t id, Job& job);
  void count_messages(const Job& job, TaskState state);
  void begin(const Job& job, const Piece& piece);
  // Ends the tasks of the piece. An empty `state` means that their computer has ended, so no final
  // state is reported.
  void end(const Job& job, const Piece& piece, std::optional<TaskState> state);
  void notify_framework(std::uint32_t agent);
  [[nodiscard]] NodeId framework_node() const;
  // Returns the global time at which `span` has passed since `from` on the framework's clock, which
  // the framework uses to time its jobs.
  [[nodiscard]] Time after(Time from, Duration span) const;
  // Accounts for the resources of the piece's joined tasks: takes them if `takes` is true, and
  // releases them otherwise.
  void occupy(const Job& job, const Piece& piece, bool takes);
  // Calls `act` for each task of the piece, or only once for the whole piece if its tasks are
  // joined.
  template <class Act>
  void for_each_run(const Job& job, const Piece& piece, Act act) const;

  Options options_;
  World& world_;
  const ProcessControl& control_;
  const SimClock& clock_;
  SimLauncher& launcher_;
  Checkers& checkers_;
  Census& census_;
  MasterCosts& costs_;
  Agenda::DoerId doer_;
  std::vector<Agent> agents_;  // Indexed by the number that add_agent() was given for the agent.
  std::map<NodeId, std::uint32_t> numbers_;
  // The numbers of the agents that are lost. add_agent() removes an agent from this set.
  std::set<std::uint32_t> down_;
  // The jobs by id. Each preempted task becomes a separate entry, whose id is greater than the id
  // of any real job.
  std::map<std::uint64_t, Job> jobs_;
  std::uint32_t marks_ = 0;
  RangeCapacity capacity_;
};

}  // namespace meseta
