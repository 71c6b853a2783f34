// WholeJobs is the base class of the JobStarters that never send tasks to agents. See Terms::whole.
//
// It runs each job as a whole on the JobHost, and ends the job with its own timer. A derived class
// decides where a job's resources come from and where they return to. The resulting events are the
// same whether or not one task stands for all tasks of a job.
//
// The host reports immediately when an agent's machine goes down, but WholeJobs treats the agent's
// tasks as lost only once the master knows too:
//
//     executor_failed                 rescinded           agent_failed, or a new offer
//            |----------------------------|----------------------------|
//     the agent's tasks do not end,   the agent has no      the agent's tasks are lost,
//     and new tasks do not start      free capacity         and their jobs are stopped
//
// A new offer has this effect only with OwnOffers. With AllottedJobs, the master reports that the
// allotment has ended.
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
    // The number of tasks whose resources are released first when a job ends by itself. The
    // remaining tasks are released together in a second step.
    std::uint32_t first_tasks = UINT32_MAX;
    // The minimum time between the start of a task and its end by a kill.
    Duration shortest_run = {};
  };
  struct Placed {
    std::uint32_t job = 0;
    JobPieces pieces;
    // The job's tasks, or a single task that stands for all of them if joins_tasks() is true.
    std::vector<Ref<TaskInfo>> tasks;
  };
  struct Run {
    JobPieces pieces;  // The tasks that have not been released yet. They will end in `state`.
    Time starts;
    Time ends = kTimeMax;
    TaskState state = TaskState::Finished;
    // The time at which the resources of the next `next_tasks` tasks are released.
    Time alarm = kTimeMax;
    std::uint32_t next_tasks = UINT32_MAX;
    // After the first release, `step_tasks` more tasks are released at each such interval.
    Duration step = {};
    std::uint32_t step_tasks = UINT32_MAX;
  };
  // Tasks on an agent whose machine is down. They are "silent": they neither end nor count as lost
  // until the master reports the failure.
  struct Silent {
    std::uint32_t job = 0;
    JobPieces::Piece piece;
    bool started = true;
  };

  WholeJobs(JobRunner& runner, const Terms::Delays& delays, Timing timing)
      : JobStarter(runner), delays_(delays), timing_(timing) {}

  // Marks the job's tasks as launched on `shares`. `pieces` must describe the same placement as
  // `shares`.
  [[nodiscard]] Placed place(const Job& job, std::span<const JobQueue::Share> shares,
                             JobPieces pieces);
  void run(Placed placed);
  void end_due_jobs(Calls& calls);
  // Records that `tasks` tasks of the job have ended. Their resources must already have been
  // released.
  void end_tasks(Job& job, std::uint32_t tasks, End how, Calls& calls);
  // Removes the piece's tasks from the PlacementLedger, if there are placement rules.
  void unbook(const Job& job, const JobPieces::Piece& piece);

  // add_agent() allows jobs to run on the agent. lose_agent() marks the agent as lost, so that no
  // job can run on it.
  void add_agent(std::uint32_t agent);
  void lose_agent(std::uint32_t agent);
  // Moves the job's tasks on `agents`, whose machines are down, from `pieces` to silent().
  void silence_pieces(std::uint32_t job, JobPieces& pieces, const std::set<std::uint32_t>& agents);
  void lose_silent_tasks(std::uint32_t agent, Calls& calls);

  [[nodiscard]] const Terms::Delays& delays() const { return delays_; }
  // Returns the JobHost that runs the tasks, or null in a history replay.
  [[nodiscard]] std::shared_ptr<JobHost> host() const {
    return runner_.census().job_host(runner_.options().framework);
  }
  [[nodiscard]] std::uint32_t number_of(AgentId agent) const { return numbers_.at(agent); }
  // Returns the state of a running job, or null if the job is not running.
  [[nodiscard]] Run* run_of(std::uint32_t job);
  [[nodiscard]] const std::map<std::uint32_t, std::vector<Silent>>& silent() const {
    return silent_;
  }

 private:
  // Releases the resources of the tasks in `ended`, which have ended in `state`. The tasks in
  // `rest` are released in later steps.
  virtual void release(const Job& job, const JobPieces& ended, const JobPieces& rest,
                       TaskState state, Calls& calls) = 0;
  // Called when the piece's tasks were lost together with their agent.
  virtual void release_lost(const Job& job, const JobPieces::Piece& piece) = 0;
  // Called when the machines of `agents` go down. A derived class must call silence_pieces() for
  // the tasks that it has taken out of a Run.
  virtual void on_silenced(const std::set<std::uint32_t>& /*agents*/) {}

  void silence(std::uint32_t agent);

  Terms::Delays delays_;
  Timing timing_;
  std::map<std::uint32_t, Run> runs_;  // The running jobs, by job id.
  // The next release time of each running job, paired with the job's id.
  std::set<std::pair<Time, std::uint32_t>> ends_;
  // The agents that are down or lost. add_agent() removes an agent from this set.
  std::set<std::uint32_t> down_;
  // The tasks on agents whose machines are down, by agent number.
  std::map<std::uint32_t, std::vector<Silent>> silent_;
  // The number of each agent for which add_agent() was called.
  std::map<AgentId, std::uint32_t> numbers_;
  std::vector<bool>
      added_;  // For each agent number, true if add_agent() was ever called for the agent.
};

}  // namespace meseta
