// JobStarter is the interface through which a JobRunner starts and ends the jobs that its queue has
// chosen.
//
//     class          messages for each job                what ends the job's tasks
//     SingleTasks    a launch and updates for each task   their agents
//     AllottedJobs   one call, and a few at the end       the runner's clock (see WholeJobs)
//     OwnOffers      none                                 the runner's clock (see WholeJobs)
//
// 1. For each decision, the runner calls start() for every chosen job, and then send_starts() once.
//    The offers stay held until send_starts().
// 2. A JobStarter makes no decisions about the queue. If no status update reports the end of a
//    task, the starter decrements Job::live itself and calls the runner's handle_task_end() and
//    retire().
//
// Agents are identified by the same numbers as in HeldOffers.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/check.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

class JobRunner::JobStarter {
 public:
  // `runner` is still under construction at this point. Only its terms and its load may be used.
  explicit JobStarter(JobRunner& runner) : runner_(runner) {}
  JobStarter(const JobStarter&) = delete;
  JobStarter& operator=(const JobStarter&) = delete;
  virtual ~JobStarter() = default;

  virtual void start(const Job& job, std::span<const JobQueue::Share> shares) = 0;
  virtual void send_starts(Calls& calls) = 0;
  // Kills the job's tasks that have not ended yet.
  virtual void kill(const Job& job, Calls& calls) = 0;
  // Called when a status update reports that a task of the job has ended.
  virtual void on_task_ended(const Job& /*job*/, std::uint32_t /*task*/) {}

  // Returns the AgentBlocks that track the free capacity, or null if the held offers are the free
  // capacity.
  [[nodiscard]] virtual AgentBlocks* blocks() { return nullptr; }
  virtual void hold(std::span<const Offer> offers, Calls& calls);
  virtual void on_rescinded(std::uint32_t /*agent*/) {}
  // Adds to `seen` which resource each agent lacks for the job, and returns the number of the job's
  // tasks that fit.
  [[nodiscard]] virtual std::uint64_t inspect_capacity(const JobQueue::Job& job,
                                                       std::vector<Seen>& seen);

  // The remaining functions matter only for starters whose tasks are never sent to an agent.

  // Returns true if one task of the load can stand for all tasks of its job.
  [[nodiscard]] virtual bool joins_tasks() const { return false; }
  virtual void on_queued() {}
  // Ends the tasks whose end time has come. Returns false if the next decision must wait for
  // another event at the same simulated time.
  [[nodiscard]] virtual bool catch_up(Calls& /*calls*/) { return true; }
  [[nodiscard]] virtual Time next_end() const { return kTimeMax; }
  // Returns true if the runner should call on_agent_failed() for this agent.
  [[nodiscard]] virtual bool watches(AgentId /*agent*/) const { return false; }
  virtual void on_agent_failed(AgentId /*agent*/, Calls& /*calls*/) {}
  virtual void on_computer_ended(AgentId /*agent*/) {}
  // The master sends these two messages only to a framework that has requested an allotment.
  virtual void on_allotted(const Allotted& /*answer*/, Calls& /*calls*/) { CHECK(false); }
  virtual void on_preempted(const AllotmentPreempted& /*message*/) { CHECK(false); }

 protected:
  [[nodiscard]] Time now() const { return runner_.now(); }
  [[nodiscard]] HeldOffers& held() const { return runner_.held_; }
  [[nodiscard]] const PlacementLedger* rules() const { return runner_.classes().rules(); }
  [[nodiscard]] const Need& need_of(const JobQueue::Job& job) const {
    return runner_.queue_.need(job.need);
  }
  // Returns the resources of one task of the job, including the GPU cards that `share` assigns to
  // it. `nth` is the task's index among the share's tasks on one agent.
  [[nodiscard]] Ref<Resources> resources_of(const Job& job, const JobQueue::Share& share,
                                            std::uint32_t nth) const;

  JobRunner& runner_;
};

}  // namespace meseta
