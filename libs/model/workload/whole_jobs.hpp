// WholeJobs is the common part of the JobStarters whose tasks no agent sees: see Terms::whole.
//
// It runs each job as a whole on its JobHost, and ends it by its own clock. A derived class says
// where the room of a job comes from, and where it returns to. Its events are the same whether or
// not the tasks are joined.
//
// The host tells it at once if a computer ends, but it acts only when the master knows, too:
//
//     executor_failed                 rescinded         agent_failed, or a new offer
//            |----------------------------|--------------------------|
//     its tasks do not end,         it has no room      its tasks are lost, and their
//     and new ones do not start                         jobs are stopped
//
// A new offer counts only for OwnOffers. Otherwise the master says that the allotment has ended.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/job_host.hpp"
#include "model/workload/job_pieces.hpp"
#include "model/workload/job_starter.hpp"

namespace meseta {

class JobRunner::WholeJobs : public JobStarter {
 public:
  void kill(const Job& job, Calls& calls) override;
  [[nodiscard]] bool joins_tasks() const final;
  [[nodiscard]] Time next_end() const override {
    return ends_.empty() ? kTimeMax : ends_.begin()->first;
  }
  [[nodiscard]] bool watches(AgentId agent) const final { return numbers_.contains(agent); }
  void on_computer_ended(AgentId agent) override;

 protected:
  struct Timing {
    // The tasks whose room is released first when a job ends by itself. The rest follow in one
    // step.
    std::uint32_t first_tasks = UINT32_MAX;
    Duration shortest_run = {};  // A kill ends no task sooner after its start.
  };
  struct Placed {
    std::uint32_t job = 0;
    JobPieces pieces;
    std::vector<Ref<TaskInfo>> tasks;  // Only one if they are joined.
  };
  struct Run {
    JobPieces pieces;  // Those that are still to end, in `state`.
    Time starts;
    Time ends = kTimeMax;
    TaskState state = TaskState::Finished;
    Time alarm = kTimeMax;  // When it releases the room of `next_tasks`.
    std::uint32_t next_tasks = UINT32_MAX;
    Duration step = {};  // Those of `step_tasks` more follow each time after this.
    std::uint32_t step_tasks = UINT32_MAX;
  };
  // Tasks whose computer has ended.
  struct Silent {
    std::uint32_t job = 0;
    JobPieces::Piece piece;
    bool started = true;
  };

  WholeJobs(JobRunner& runner, const Terms::Delays& delays, Timing timing)
      : JobStarter(runner), delays_(delays), timing_(timing) {}

  // The tasks count as launched from now on. `pieces` are the shares in another form.
  [[nodiscard]] Placed place(const Job& job, std::span<const JobQueue::Share> shares,
                             JobPieces pieces);
  void run(Placed placed);
  void end_due_jobs(Calls& calls);
  // So many tasks of the job have ended, and their room is released.
  void end_tasks(Job& job, std::uint32_t tasks, End how, Calls& calls);
  // Rules no longer count its tasks.
  void unbook(const Job& job, const JobPieces::Piece& piece);

  // Jobs can run on the agent from now on; they cannot.
  void meet(std::uint32_t agent);
  void give_up(std::uint32_t agent);
  // What the pieces have on these agents becomes silent.
  void silence_pieces(std::uint32_t job, JobPieces& pieces, const std::set<std::uint32_t>& agents);
  void lose_silent_tasks(std::uint32_t agent, Calls& calls);

  [[nodiscard]] const Terms::Delays& delays() const { return delays_; }
  // Null in a replay.
  [[nodiscard]] std::shared_ptr<JobHost> host() const {
    return runner_.census().job_host(runner_.options().framework);
  }
  [[nodiscard]] std::uint32_t number_of(AgentId agent) const { return numbers_.at(agent); }
  // Null if the job does not run.
  [[nodiscard]] Run* run_of(std::uint32_t job);
  [[nodiscard]] const std::map<std::uint32_t, std::vector<Silent>>& silent() const {
    return silent_;
  }

 private:
  // The tasks of `ended` have ended in `state`. Those of `rest` follow in later steps.
  virtual void release(const Job& job, const JobPieces& ended, const JobPieces& rest,
                       TaskState state, Calls& calls) = 0;
  // The tasks of the piece were lost with their agent.
  virtual void release_lost(const Job& job, const JobPieces::Piece& piece) = 0;
  // Calls silence_pieces() for the tasks that are no longer part of a Run.
  virtual void on_silenced(const std::set<std::uint32_t>& /*agents*/) {}

  void silence(std::uint32_t agent);

  Terms::Delays delays_;
  Timing timing_;
  std::map<std::uint32_t, Run> runs_;                    // By job.
  std::set<std::pair<Time, std::uint32_t>> ends_;        // The alarms of the runs, with their jobs.
  std::set<std::uint32_t> down_;                         // Agents, until they are met again.
  std::map<std::uint32_t, std::vector<Silent>> silent_;  // By agent.
  std::map<AgentId, std::uint32_t> numbers_;             // Of the agents that were met.
  std::vector<bool> met_;                                // By agent.
};

}  // namespace meseta
