// AllottedJobs is the JobStarter that has the master allot the room of whole jobs.
//
// The runner gets, holds and declines offers as in full detail, so the allocator decides between it
// and the other frameworks. Only the launches and updates of single tasks are left out:
//
//     Allot           Allotted              EndAllotment, for each step
//       |----------------|-------------------------|
//     it gives up      the job runs, less        the master can offer
//     the offers       the refused tasks         the room again
//
// If the master preempts tasks, it takes the steps of their agents, and then its own, each at about
// its time in full detail:
//
//     AllotmentPreempted         they end, and their room is released      it stops their job
//              |--------- grace ---------|------------- known -------------|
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
  // An allotment has one part for each piece of its jobs.
  struct Asked {
    std::vector<Placed> jobs;
    std::set<std::uint32_t> failed;  // Agents whose computer has ended since.
  };
  // Tasks that the master has preempted.
  struct Victims {
    std::uint32_t job = 0;
    End how;
    JobPieces pieces;         // Until they end.
    std::uint32_t ended = 0;  // Their number, from then until the framework would know it.
  };

  void release(const Job& job, const JobPieces& ended, const JobPieces& rest, TaskState state,
               Calls& calls) override;
  void release_lost(const Job& job, const JobPieces::Piece& piece) override;
  void on_silenced(const std::set<std::uint32_t>& agents) override;

  [[nodiscard]] AllotmentPart part_of(const Job& job, const JobPieces::Piece& piece) const;
  // The tasks of the piece begin to use their agents, or with a sign of -1 they end.
  void use(const Job& job, const JobPieces::Piece& piece, std::int64_t sign);
  // Returns the number of their tasks.
  std::uint32_t take_refused(Placed& placed, std::span<const JobPieces::Span> refused,
                             TaskState state);
  void end_allotment(const Job& job, const JobPieces& pieces, TaskState state, Calls& calls);
  // So that no other task is preempted for their room.
  void announce_end(const Job& job, const JobPieces& pieces, TaskState state, Calls& calls) const;
  void end_due_victims(Calls& calls);

  std::vector<Placed> unsent_;
  std::deque<Asked> asked_;               // Without an answer, in their order.
  std::multimap<Time, Victims> victims_;  // By the time of their next step.
};

}  // namespace meseta
