#include "model/workload/allotted_jobs.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

// Splits shares with GPU cards into one share for each task. The master can derive each task's
// resources from a part of an allotment only if the part's tasks on one agent are equal.
std::vector<JobQueue::Share> one_share_for_each_task(std::span<const JobQueue::Share> shares) {
  std::vector<JobQueue::Share> single;
  for (const JobQueue::Share& share : shares) {
    const NodeCapacity& all = share.room;
    for (const Cards& cards : share.cards) {
      const NodeCapacity own{all.cpus / share.tasks, all.mem / share.tasks, all.disk / share.tasks,
                             cards};
      single.push_back({.agent = share.agent, .tasks = 1, .room = own, .cards = {cards}});
    }
  }
  return single;
}

}  // namespace

// Real tasks end a few milliseconds apart. The master offers the first task's resources
// immediately, and the rest one allocation batch later. So the first task is released separately
// (`first_tasks`), and the answers to the first offer do not queue behind the release of the other
// tasks.
//
// An agent reports the end of a task only after the start has been acknowledged, which gives each
// job a minimum run time (`shortest_run`).
JobRunner::AllottedJobs::AllottedJobs(JobRunner& runner, const Terms::Delays& delays)
    : WholeJobs(runner, delays, {.first_tasks = 1, .shortest_run = delays.known * 2}) {}

void JobRunner::AllottedJobs::start(const Job& job, std::span<const JobQueue::Share> shares) {
  JobPieces pieces =
      shares.front().cards.empty() ? JobPieces(shares) : JobPieces(one_share_for_each_task(shares));
  unsent_.push_back(place(job, shares, std::move(pieces)));
}

void JobRunner::AllottedJobs::send_starts(Calls& calls) {
  Allot call{.refuse = Duration{}};
  for (const Placed& placed : unsent_) {
    const Job& job = runner_.jobs_[placed.job];
    const Resources& plain = *runner_.placer().resources(job.entry.need);
    // Use the job's name and no agent, so that the TaskInfo is the same whether or not one task
    // stands for all tasks of the job (see joins_tasks()).
    TaskInfo task{.name = Text(runner_.replay_.job(placed.job).name)};
    task.priority = job.entry.priority;
    task.kill_grace = placed.tasks.front()->kill_grace;
    task.away = placed.tasks.front()->away;
    for (const JobPieces::Piece& piece : placed.pieces.all()) {
      AllotmentPart& part = call.parts.emplace_back(part_of(job, piece));
      task.resources = with_cards(plain, piece.capacity.cards);
      part.task = make_ref(TaskInfo(task));
      part.resources = with_cards(times(plain, piece.tasks_per_agent), piece.capacity.cards);
      update_usage(job, piece, 1);
      for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
        held().take(agent, call.offers);
        add_agent(agent);
      }
    }
  }
  pending_.push_back({.jobs = std::exchange(unsent_, {}), .failed = {}});
  calls.allot(std::move(call));
}

AllotmentPart JobRunner::AllottedJobs::part_of(const Job& job,
                                               const JobPieces::Piece& piece) const {
  AllotmentPart part{
      .agents = {}, .tasks = piece.tasks_per_agent, .job = job.entry.id, .first = piece.task};
  part.agents.reserve(piece.agents);
  const HeldOffers& offers = held();
  for (std::uint32_t i = 0; i < piece.agents; ++i)
    part.agents.push_back(offers.id(piece.agent + i));
  return part;
}

void JobRunner::AllottedJobs::update_usage(const Job& job, const JobPieces::Piece& piece,
                                           std::int64_t sign) {
  HeldOffers& offers = held();
  const Need& need = need_of(job.entry);
  for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
    offers.use(agent, need, sign * piece.tasks_per_agent);
  }
}

void JobRunner::AllottedJobs::on_allotted(const Allotted& answer, Calls& calls) {
  CHECK(!pending_.empty());
  PendingAllot asked = std::move(pending_.front());
  pending_.pop_front();
  auto refusal = answer.refusals.begin();
  std::size_t parts = 0;
  for (Placed& placed : asked.jobs) {
    const std::vector<JobPieces::Piece>& pieces = placed.pieces.all();
    const std::size_t first_part = std::exchange(parts, parts + pieces.size());
    std::vector<JobPieces::Span> refused;
    TaskState state = TaskState::Error;
    for (; refusal != answer.refusals.end() && refusal->part < parts; ++refusal) {
      const JobPieces::Piece& piece = pieces[refusal->part - first_part];
      refused.push_back(
          {piece.task + refusal->agent * piece.tasks_per_agent, piece.tasks_per_agent});
      state = refusal->state;
    }
    Job& job = runner_.jobs_[placed.job];
    const std::uint32_t tasks = take_refused(placed, refused, state);
    // These agents were lost after the call was sent. The tasks do not start there, even if the
    // agents have returned since.
    for (const JobPieces::Piece& piece : JobPieces(placed.pieces).take_on_agents(asked.failed)) {
      lose_agent(piece.agent);
    }
    if (!pieces.empty()) run(std::move(placed));
    if (tasks > 0) end_tasks(job, tasks, {state}, calls);
  }
}

std::uint32_t JobRunner::AllottedJobs::take_refused(Placed& placed,
                                                    std::span<const JobPieces::Span> refused,
                                                    TaskState state) {
  const Job& job = runner_.jobs_[placed.job];
  std::uint32_t tasks = 0;
  for (const JobPieces::Piece& piece : placed.pieces.take_tasks(refused)) {
    update_usage(job, piece, -1);
    unbook(job, piece);
    tasks += piece.tasks_per_agent;
    for (std::uint32_t i = 0; runner_.census().follows_tasks() && i < piece.tasks_per_agent; ++i) {
      runner_.census().refused(runner_.options().framework, *placed.tasks.at(piece.task + i),
                               state);
    }
  }
  if (is_lost(state)) runner_.count_never_started(job.first, tasks);
  return tasks;
}

void JobRunner::AllottedJobs::kill(const Job& job, Calls& calls) {
  if (const Run* const run = run_of(job.entry.id))
    announce_end(job, run->pieces, TaskState::Killed, calls);
  WholeJobs::kill(job, calls);
}

bool JobRunner::AllottedJobs::catch_up(Calls& calls) {
  end_due_victims(calls);
  end_due_jobs(calls);
  return true;
}

Time JobRunner::AllottedJobs::next_end() const {
  return std::min(WholeJobs::next_end(), victims_.empty() ? kTimeMax : victims_.begin()->first);
}

void JobRunner::AllottedJobs::release(const Job& job, const JobPieces& ended, const JobPieces& rest,
                                      TaskState state, Calls& calls) {
  end_allotment(job, ended, state, calls);
  // kill() has already announced the end of killed tasks.
  if (state != TaskState::Killed && !rest.all().empty()) announce_end(job, rest, state, calls);
}

void JobRunner::AllottedJobs::end_allotment(const Job& job, const JobPieces& pieces,
                                            TaskState state, Calls& calls) {
  EndAllotment call{.parts = {}, .state = state};
  for (const JobPieces::Piece& piece : pieces.all()) {
    unbook(job, piece);
    update_usage(job, piece, -1);
    call.parts.push_back(part_of(job, piece));
  }
  calls.end_allotment(std::move(call));
}

void JobRunner::AllottedJobs::announce_end(const Job& job, const JobPieces& pieces, TaskState state,
                                           Calls& calls) const {
  if (!runner_.options().tasks.preemption) return;
  EndAllotment call{.parts = {}, .state = state, .later = true};
  for (const JobPieces::Piece& piece : pieces.all()) call.parts.push_back(part_of(job, piece));
  for (const auto& [agent, there] : silent()) {
    for (const Silent& some : there) {
      if (state == TaskState::Killed && some.job == job.entry.id)
        call.parts.push_back(part_of(job, some.piece));
    }
  }
  if (!call.parts.empty()) calls.end_allotment(std::move(call));
}

void JobRunner::AllottedJobs::on_computer_ended(AgentId agent) {
  for (PendingAllot& asked : pending_) asked.failed.insert(number_of(agent));
  WholeJobs::on_computer_ended(agent);
}

void JobRunner::AllottedJobs::on_silenced(const std::set<std::uint32_t>& agents) {
  for (auto& [due, victims] : victims_) silence_pieces(victims.job, victims.pieces, agents);
}

void JobRunner::AllottedJobs::on_agent_failed(AgentId agent, Calls& calls) {
  lose_agent(number_of(agent));
  lose_silent_tasks(number_of(agent), calls);
}

// The master has already ended this part of the allotment, so no EndAllotment is needed.
void JobRunner::AllottedJobs::release_lost(const Job& job, const JobPieces::Piece& piece) {
  update_usage(job, piece, -1);
}

void JobRunner::AllottedJobs::on_preempted(const AllotmentPreempted& message) {
  std::map<std::uint32_t, JobHost::Victims> by_job;
  for (const AllotmentPreempted::Victim& victim : message.victims) {
    by_job[victim.job][victim.task] = victim.cause;
  }
  for (const auto& [id, victims] : by_job) {
    // The job may have ended while this message was in transit. The message cannot refer to a
    // restart of the job, because the answer to a restart arrives after the message.
    Run* const run = run_of(id);
    if (run == nullptr || run->ends <= now()) continue;
    const Time graceful =
        std::max(now() + victims.begin()->second->grace + delays().dying / 2, run->starts);
    const Time dead = std::min(graceful, run->ends);
    // Tasks that end by themselves during their grace period do not count as lost.
    const bool killed = graceful < run->ends || run->state == TaskState::Killed;
    const End how = killed ? End{TaskState::Lost, true} : End{run->state};
    JobPieces taken(run->pieces.take_tasks(JobHost::spans_of(victims)));
    victims_.emplace(dead + delays().dead, Victims{id, how, std::move(taken)});
    if (const std::shared_ptr<JobHost> job_host = host()) {
      job_host->preempt(id, victims, dead - now(), killed ? TaskState::Killed : run->state);
    }
  }
}

void JobRunner::AllottedJobs::end_due_victims(Calls& calls) {
  while (!victims_.empty() && victims_.begin()->first <= now()) {
    Victims due = std::move(victims_.extract(victims_.begin()).mapped());
    Job& job = runner_.jobs_[due.job];
    if (due.ended > 0) {
      end_tasks(job, due.ended, due.how, calls);
    } else if (!due.pieces.all().empty()) {
      end_allotment(job, due.pieces, due.how.state, calls);
      victims_.emplace(now() + delays().known, Victims{due.job, due.how, {}, due.pieces.tasks()});
    }
  }
}

}  // namespace meseta
