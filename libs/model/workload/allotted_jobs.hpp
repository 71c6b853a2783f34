// AllottedJobs is the JobStarter that asks the master to allot the resources of whole jobs, instead
// of launching each task.
//
// The runner receives, holds and declines offers as it does with `detail: full`, so the allocator
// still decides between this framework and the others. Only the launches and status updates of
// individual tasks are omitted:
//
//     Allot              Allotted                      EndAllotment, in one or more steps
//       |-------------------|-------------------------------|
//     the runner uses     the job runs, except for        the master can offer
//     its offers          the refused tasks               the resources again
//
// If the master preempts tasks, this class first simulates what their agents would do, and then
// what the framework would do. Each step happens at about the same time as with `detail: full`:
//
//     AllotmentPreempted     the tasks end and release resources     the runner stops their job
//              |--------- grace ---------|--------- Delays::known ---------|
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "model/workload/whole_jobs.hpp"

namespace meseta {

class JobRunner::AllottedJobs final : public WholeJobs {
 public:
  AllottedJobs(JobRunner& runner, const Terms::Delays& delays);

  void start(const Job& job, std::span<const JobQueue::Share> shares) override;
  void send_starts(Calls& calls) override;
  void kill(const Job& job, Calls& calls) override;

  [[nodiscard]] bool catch_up(Calls& calls) override;
  [[nodiscard]] Time next_end() const override;
  void on_agent_failed(AgentId agent, Calls& calls) override;
  void on_computer_ended(AgentId agent) override;
  void on_allotted(const Allotted& answer, Calls& calls) override;
  void on_preempted(const AllotmentPreempted& message) override;

 private:
  // An Allot call that the master has not answered yet. The call has one AllotmentPart for each
  // JobPieces::Piece of its jobs.
  struct PendingAllot {
    std::vector<Placed> jobs;
    // The agents whose machine has gone down since the call was sent.
    std::set<std::uint32_t> failed;
  };
  // Tasks that the master has preempted.
  struct Victims {
    std::uint32_t job = 0;
    End how;
    JobPieces pieces;  // The preempted tasks. Empty once they have ended.
    // After the tasks have ended, their number. It is kept until the framework would learn of their
    // end.
    std::uint32_t ended = 0;
  };

  void release(const Job& job, const JobPieces& ended, const JobPieces& rest, TaskState state,
               Calls& calls) override;
  void release_lost(const Job& job, const JobPieces::Piece& piece) override;
  void on_silenced(const std::set<std::uint32_t>& agents) override;

  [[nodiscard]] AllotmentPart part_of(const Job& job, const JobPieces::Piece& piece) const;
  // Records in HeldOffers that the piece's tasks start to use their agents (`sign` is 1) or stop
  // using them (`sign` is -1).
  void update_usage(const Job& job, const JobPieces::Piece& piece, std::int64_t sign);
  // Removes the tasks that the master refused from `placed`, and returns their number.
  std::uint32_t take_refused(Placed& placed, std::span<const JobPieces::Span> refused,
                             TaskState state);
  void end_allotment(const Job& job, const JobPieces& pieces, TaskState state, Calls& calls);
  // Tells the master that these tasks are about to end, so that it does not preempt other tasks for
  // the resources that will become free.
  void announce_end(const Job& job, const JobPieces& pieces, TaskState state, Calls& calls) const;
  void end_due_victims(Calls& calls);

  std::vector<Placed> unsent_;
  std::deque<PendingAllot> pending_;  // The Allot calls that await an answer, oldest first.
  // The preempted tasks, keyed by the time at which their next step is due.
  std::multimap<Time, Victims> victims_;
};

}  // namespace meseta
