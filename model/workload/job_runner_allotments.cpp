// The part of JobRunner that has the master allot the room of whole jobs.
//
// It gets, holds and declines offers as in full detail, so the allocator decides between it and the
// other frameworks. Only the launches and updates of single tasks are left out.
#include <set>
#include <utility>

#include "engine/base/check.hpp"
#include "model/workload/job_runner.hpp"
#include "model/workload/whole_jobs.hpp"

namespace meseta {

void JobRunner::ask_for_room(std::vector<Placed> jobs, Calls& calls) {
  if (jobs.empty()) return;
  Allot call{.refuse = Duration{}};
  for (const Placed& placed : jobs) {
    for (const JobPieces::Piece& piece : placed.pieces.all()) {
      call.parts.push_back(use(jobs_[placed.job], piece, 1));
      for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
        held_.take(agent, call.offers);
        meet(agent);
      }
    }
  }
  whole_->asked.push_back({.jobs = std::move(jobs), .failed = {}});
  calls.allot(std::move(call));
}

AllotmentPart JobRunner::use(const Job& job, const JobPieces::Piece& piece, std::int64_t sign) {
  AllotmentPart part{.agents = {}, .resources = {}, .tasks = piece.each};
  part.agents.reserve(piece.agents);
  for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
    held_.use(agent, queue_.need(job.entry.need), sign * piece.each);
    part.agents.push_back(held_.id(agent));
  }
  part.resources =
      with_cards(times(*placer().resources(job.entry.need), piece.each), piece.room.cards);
  return part;
}

void JobRunner::allotted(const Allotted& answer, Time now, Calls& calls) {
  advance(now);
  CHECK(whole_ && !whole_->asked.empty());
  Whole::Asked asked = std::move(whole_->asked.front());
  whole_->asked.pop_front();
  auto refusal = answer.refusals.begin();
  std::size_t parts = 0;
  for (Placed& placed : asked.jobs) {
    const std::vector<JobPieces::Piece>& pieces = placed.pieces.all();
    const std::size_t first_part = std::exchange(parts, parts + pieces.size());
    std::set<std::uint32_t> agents;
    TaskState state = TaskState::Error;
    for (; refusal != answer.refusals.end() && refusal->part < parts; ++refusal) {
      agents.insert(pieces[refusal->part - first_part].agent + refusal->agent);
      state = refusal->state;
    }
    Job& job = jobs_[placed.job];
    const std::uint32_t tasks = take_refused(placed, agents, state);
    // These agents were lost after the call. Even if they are back, the tasks do not start there.
    for (const JobPieces::Piece& piece : JobPieces(placed.pieces).take_out(asked.failed)) {
      give_up(piece.agent);
    }
    if (!pieces.empty()) run_whole(std::move(placed));
    if (tasks > 0) end_tasks(job, tasks, state, calls);
  }
  settle(calls);
}

// Returns the number of their tasks.
std::uint32_t JobRunner::take_refused(Placed& placed, const std::set<std::uint32_t>& agents,
                                      TaskState state) {
  const Job& job = jobs_[placed.job];
  std::uint32_t tasks = 0;
  for (const JobPieces::Piece& piece : placed.pieces.take_out(agents)) {
    held_.use(piece.agent, queue_.need(job.entry.need), -std::int64_t{piece.each});
    unbook(job, piece);
    tasks += piece.each;
    for (std::uint32_t i = 0; census().follows_tasks() && i < piece.each; ++i) {
      census().refused(options().framework, *placed.tasks.at(piece.task + i), state);
    }
  }
  if (is_lost(state)) count_never_started(job.first, tasks);
  return tasks;
}

}  // namespace meseta
