// The part of JobRunner that ends the tasks of whole jobs which the master preempts.
//
// It takes the steps of their agents, and then its own, each at about its time in full detail:
//
//     allotment_preempted        they end, and their room is released      it stops their job
//              |--------- grace ---------|------------- known -------------|
#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "model/workload/job_host.hpp"
#include "model/workload/job_runner.hpp"
#include "model/workload/whole_jobs.hpp"

namespace meseta {

void JobRunner::allotment_preempted(const AllotmentPreempted& message, Time now, Calls& calls) {
  advance(now);
  std::map<std::uint32_t, JobHost::Victims> by_job;
  for (const AllotmentPreempted::Victim& victim : message.victims) {
    by_job[victim.job][victim.task] = victim.cause;
  }
  const Terms::Delays delays = terms_.whole.value_or(Terms::Delays{});
  for (const auto& [id, victims] : by_job) {
    // The end of the job can have crossed the message. A new start is answered only after it.
    const auto found = whole_->runs.find(id);
    if (found == whole_->runs.end()) continue;
    Whole::Run& run = found->second;
    if (run.ends <= now) continue;
    const Time graceful =
        std::max(now + victims.begin()->second->grace + delays.dying / 2, run.starts);
    const Time dead = std::min(graceful, run.ends);
    // Tasks that end by themselves in their grace period are not lost.
    const bool killed = graceful < run.ends || run.state == TaskState::Killed;
    const End how = killed ? End{TaskState::Lost, true} : End{run.state};
    JobPieces taken(run.pieces.take_tasks(JobHost::spans_of(victims)));
    whole_->victims.emplace(dead + delays.dead, Whole::Victims{id, how, std::move(taken)});
    if (const std::shared_ptr<JobHost> host = census().job_host(options().framework)) {
      host->preempt(id, victims, dead - now, killed ? TaskState::Killed : run.state);
    }
  }
  settle(calls);
}

void JobRunner::end_due_victims(Calls& calls) {
  while (!whole_->victims.empty() && whole_->victims.begin()->first <= now()) {
    Whole::Victims due = std::move(whole_->victims.extract(whole_->victims.begin()).mapped());
    Job& job = jobs_[due.job];
    if (due.ended > 0) {
      end_tasks(job, due.ended, due.how, calls);
    } else if (!due.pieces.all().empty()) {
      release_allotted(job, due.pieces.all(), due.how.state, calls);
      whole_->victims.emplace(now() + terms_.whole.value_or(Terms::Delays{}).known,
                              Whole::Victims{due.job, due.how, {}, due.pieces.tasks()});
    }
  }
}

}  // namespace meseta
