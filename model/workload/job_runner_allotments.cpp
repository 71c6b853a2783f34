// The part of JobRunner that has the master allot the room of whole jobs.
//
// It gets, holds and declines offers as in full detail, so the allocator decides between it and the
// other frameworks. Only the launches and updates of single tasks are left out.
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "model/workload/job_runner.hpp"
#include "model/workload/whole_jobs.hpp"

namespace meseta {

void JobRunner::ask_for_room(std::vector<Placed> jobs, Calls& calls) {
  if (jobs.empty()) return;
  Allot call{.refuse = Duration{}};
  for (const Placed& placed : jobs) {
    const Job& job = jobs_[placed.job];
    const Resources& plain = *placer().resources(job.entry.need);
    // Its name and its agent must not depend on whether the tasks are joined.
    TaskInfo task{.name = Text(replay_.job(placed.job).name)};
    task.priority = job.entry.priority;
    task.kill_grace = placed.tasks.front()->kill_grace;
    task.away = placed.tasks.front()->away;
    for (const JobPieces::Piece& piece : placed.pieces.all()) {
      AllotmentPart& part = call.parts.emplace_back(part_of(job, piece));
      task.resources = with_cards(plain, piece.room.cards);
      part.task = make_ref(TaskInfo(task));
      part.resources = with_cards(times(plain, piece.each), piece.room.cards);
      use(job, piece, 1);
      for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
        held_.take(agent, call.offers);
        meet(agent);
      }
    }
  }
  whole_->asked.push_back({.jobs = std::move(jobs), .failed = {}});
  calls.allot(std::move(call));
}

AllotmentPart JobRunner::part_of(const Job& job, const JobPieces::Piece& piece) const {
  AllotmentPart part{.agents = {}, .tasks = piece.each, .job = job.entry.id, .first = piece.task};
  part.agents.reserve(piece.agents);
  for (std::uint32_t i = 0; i < piece.agents; ++i) part.agents.push_back(held_.id(piece.agent + i));
  return part;
}

void JobRunner::use(const Job& job, const JobPieces::Piece& piece, std::int64_t sign) {
  for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
    held_.use(agent, queue_.need(job.entry.need), sign * piece.each);
  }
}

void JobRunner::release_allotted(const Job& job, std::span<const JobPieces::Piece> pieces,
                                 TaskState state, Calls& calls) {
  EndAllotment call{.parts = {}, .state = state};
  for (const JobPieces::Piece& piece : pieces) {
    unbook(job, piece);
    use(job, piece, -1);
    call.parts.push_back(part_of(job, piece));
  }
  calls.end_allotment(std::move(call));
}

void JobRunner::announce_end(const Job& job, const JobPieces& pieces, TaskState state,
                             Calls& calls) const {
  if (!options().tasks.preemption) return;
  EndAllotment call{.parts = {}, .state = state, .later = true};
  for (const JobPieces::Piece& piece : pieces.all()) call.parts.push_back(part_of(job, piece));
  for (const auto& [agent, silent] : whole_->silent) {
    for (const Whole::Silent& some : silent) {
      if (state == TaskState::Killed && some.job == job.entry.id)
        call.parts.push_back(part_of(job, some.piece));
    }
  }
  if (!call.parts.empty()) calls.end_allotment(std::move(call));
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
    std::vector<JobPieces::Span> refused;
    TaskState state = TaskState::Error;
    for (; refusal != answer.refusals.end() && refusal->part < parts; ++refusal) {
      const JobPieces::Piece& piece = pieces[refusal->part - first_part];
      refused.push_back({piece.task + refusal->agent * piece.each, piece.each});
      state = refusal->state;
    }
    Job& job = jobs_[placed.job];
    const std::uint32_t tasks = take_refused(placed, refused, state);
    // These agents were lost after the call. Even if they are back, the tasks do not start there.
    for (const JobPieces::Piece& piece : JobPieces(placed.pieces).take_out(asked.failed)) {
      give_up(piece.agent);
    }
    if (!pieces.empty()) run_whole(std::move(placed));
    if (tasks > 0) end_tasks(job, tasks, {state}, calls);
  }
  settle(calls);
}

// Returns the number of their tasks.
std::uint32_t JobRunner::take_refused(Placed& placed, std::span<const JobPieces::Span> refused,
                                      TaskState state) {
  const Job& job = jobs_[placed.job];
  std::uint32_t tasks = 0;
  for (const JobPieces::Piece& piece : placed.pieces.take_tasks(refused)) {
    use(job, piece, -1);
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
