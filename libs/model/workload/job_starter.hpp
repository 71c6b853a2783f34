// JobStarter is the way in which a JobRunner starts and ends the jobs that its queue has chosen.
//
//     way            a job costs                      its tasks are ended by
//     SingleTasks    a launch and updates a task      their agents
//     AllottedJobs   one call, and a few at its end   the runner's clock, see WholeJobs
//     OwnOffers      no call                          the same
//
// 1. One decision is start() for each of its jobs, and then send_starts(). The offers stay held
//    until then.
// 2. It decides nothing about the queue. If no update tells of the end of a task, it counts down
//    Job::live itself, and calls the runner's follow_end() and retire().
//
// Agents have the numbers of HeldOffers.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/check.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

class JobRunner::JobStarter {
 public:
  // The runner is still under construction, and has only its terms and its load.
  explicit JobStarter(JobRunner& runner) : runner_(runner) {}
  JobStarter(const JobStarter&) = delete;
  JobStarter& operator=(const JobStarter&) = delete;
  virtual ~JobStarter() = default;

  virtual void start(const Job& job, std::span<const JobQueue::Share> shares) = 0;
  virtual void send_starts(Calls& calls) = 0;
  // Ends the tasks of the job that are still live.
  virtual void kill(const Job& job, Calls& calls) = 0;
  // An update has told of the end.
  virtual void on_task_ended(const Job& /*job*/, std::uint32_t /*task*/) {}

  // The free room. Without blocks it is that of the held offers.
  [[nodiscard]] virtual AgentBlocks* blocks() { return nullptr; }
  virtual void hold(std::span<const Offer> offers, Calls& calls);
  virtual void on_rescinded(std::uint32_t /*agent*/) {}
  // Adds what each agent lacks to `seen`, and returns the number of the job's tasks that fit.
  [[nodiscard]] virtual std::uint64_t look_at_room(const JobQueue::Job& job,
                                                   std::vector<Seen>& seen);

  // The other functions are for tasks that no agent sees.

  // Whether one task of the load can stand for all tasks of its job.
  [[nodiscard]] virtual bool joins_tasks() const { return false; }
  virtual void on_queued() {}
  // Ends the tasks that are due. False if the next decision must wait for another event at the same
  // instant.
  [[nodiscard]] virtual bool catch_up(Calls& /*calls*/) { return true; }
  [[nodiscard]] virtual Time next_end() const { return kTimeMax; }
  // Whether on_agent_failed() is wanted for the agent.
  [[nodiscard]] virtual bool watches(AgentId /*agent*/) const { return false; }
  virtual void on_agent_failed(AgentId /*agent*/, Calls& /*calls*/) {}
  virtual void on_computer_ended(AgentId /*agent*/) {}
  // The master sends these only to a framework that has asked for an allotment.
  virtual void on_allotted(const Allotted& /*answer*/, Calls& /*calls*/) { CHECK(false); }
  virtual void on_preempted(const AllotmentPreempted& /*message*/) { CHECK(false); }

 protected:
  [[nodiscard]] Time now() const { return runner_.now(); }
  [[nodiscard]] HeldOffers& held() const { return runner_.held_; }
  [[nodiscard]] const RuleBook* rules() const { return runner_.classes().rules(); }
  [[nodiscard]] const Need& need_of(const JobQueue::Job& job) const {
    return runner_.queue_.need(job.need);
  }
  // `share` has its cards, and `nth` counts the tasks on one of its agents.
  [[nodiscard]] Ref<Resources> resources_of(const Job& job, const JobQueue::Share& share,
                                            std::uint32_t nth) const;

  JobRunner& runner_;
};

}  // namespace meseta
