// SimJobs is the simulator's JobHost: it tells Usage and the checkers of tasks without a master.
//
// A task that stands for a whole job has no single agent. The checkers then get only its end, and
// RangeCapacity takes the place of the CapacityChecker.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/checkers/checkers.hpp"
#include "backends/sim/checkers/range_capacity.hpp"
#include "backends/sim/faults/process_control.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "model/workload/job_host.hpp"

namespace meseta {

class World;

class SimJobs final : public JobHost, private Agenda::Doer {
 public:
  // The world has a single framework. All arguments must outlive this.
  SimJobs(World& world, const ProcessControl& control, SimLauncher& launcher, Checkers& checkers,
          bool joins);

  [[nodiscard]] bool joins_tasks() const override { return joins_; }
  void offered(std::uint32_t agent, AgentId id) override;
  void lose(std::uint32_t agent) override;
  void run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
           Duration delay) override;
  void kill(std::uint32_t job, Duration delay) override;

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
    Time started;
    Time ends = kTimeMax;
    TaskState state = TaskState::Finished;
    std::uint32_t mark = 0;  // Of the valid agenda entry.
    bool launched = false;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void plan(std::uint32_t id, Job& job, Time at);
  void launch(std::uint32_t id, Job& job);
  void begin(const Job& job, const Piece& piece);
  // Without `state` the computer has ended, so nothing is reported.
  void end(const Job& job, const Piece& piece, std::optional<TaskState> state);
  void tell_framework(std::uint32_t agent);
  // Calls `act` for each task of the piece, or once for all if they are joined.
  template <class Act>
  void for_runs(const Job& job, const Piece& piece, Act act) const;

  World& world_;
  const ProcessControl& control_;
  SimLauncher& launcher_;
  Checkers& checkers_;
  bool joins_;
  Agenda::DoerId doer_;
  std::vector<Agent> agents_;  // By number.
  std::map<NodeId, std::uint32_t> numbers_;
  std::set<std::uint32_t> down_;  // Agents, until their next offer.
  std::map<std::uint32_t, Job> jobs_;
  std::uint32_t marks_ = 0;
  RangeCapacity capacity_;
};

}  // namespace meseta
