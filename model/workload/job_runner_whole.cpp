// The part of JobRunner that runs jobs as a whole, on its JobHost: see Terms::whole.
//
// Its events are the same whether or not the tasks are joined.
//
// The host tells it at once if a computer ends, but it acts only when the master knows, too:
//
//     executor_failed                 rescinded         agent_failed, or a new offer
//            |----------------------------|--------------------------|
//     its tasks do not end,         it has no room      its tasks are lost, and their
//     and new ones do not start                         jobs are stopped
//
// A new offer counts only if it is alone. Otherwise the master says that the allotment has ended.
#include <algorithm>
#include <utility>

#include "model/workload/agent_blocks.hpp"
#include "model/workload/job_host.hpp"
#include "model/workload/job_runner.hpp"
#include "model/workload/whole_jobs.hpp"

namespace meseta {

namespace {

// Between two releases of one job. It bounds the events, if the master offers without a pause.
constexpr Duration kStepMin = milliseconds(1);

// The master knows what each task of an allotment has only if those on one agent are equal.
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

void JobRunner::on_begin() {
  if (!terms_.whole) return;
  whole_ = std::make_shared<Whole>();
  const std::shared_ptr<JobHost> host = census().job_host(options().framework);
  // Rules count single tasks.
  if (classes().rules() == nullptr && (!host || host->joins_tasks())) replay_.join_tasks();
}

std::uint32_t JobRunner::copies_of(std::uint32_t task) const {
  if (!whole_) return 1;
  const TraceJob& job = replay_.job(replay_.job_of(task));
  return job.tasks / replay_.tasks_of(job);
}

void JobRunner::meet(std::uint32_t agent) {
  std::vector<bool>& met = whole_->met;
  if (agent >= met.size()) met.resize(agent + std::size_t{1});
  if (met[agent] && !terms_.loses_agents && whole_->down.empty()) return;
  if (!met[agent]) whole_->numbers[held_.id(agent)] = agent;
  met[agent] = true;
  whole_->down.erase(agent);
  if (const std::shared_ptr<JobHost> host = census().job_host(options().framework)) {
    host->meet(agent, held_.id(agent));
  }
}

// A computer may have ended at this instant, or before its offer came. The host's message about it
// must come before the next decision, so that waits for an alarm at the same instant.
void JobRunner::await_host() { awaits_host_ = terms_.loses_agents && blocks_; }

void JobRunner::give_up(std::uint32_t agent) {
  const std::shared_ptr<JobHost> host = census().job_host(options().framework);
  if (host) host->lose(agent);
  silence(agent);
}

void JobRunner::agent_failed(AgentId agent, Time now, Calls& calls) {
  if (!whole_ || !whole_->numbers.contains(agent)) return;
  advance(now);
  if (!blocks_) give_up(whole_->numbers.at(agent));
  lose_silent_tasks(whole_->numbers.at(agent), calls);
  settle(calls);
}

void JobRunner::lose_silent_tasks(std::uint32_t agent, Calls& calls) {
  const auto lost = whole_->silent.extract(agent);
  if (!lost) return;
  for (const Whole::Silent& some : lost.mapped()) {
    Job& job = jobs_[some.job];
    const std::uint32_t tasks = some.piece.tasks();
    unbook(job, some.piece);
    if (!some.started) count_never_started(job.first, tasks);
    // The agent owes their room, so no job passes another before the stopped jobs have returned.
    if (blocks_) held_.use(agent, queue_.need(job.entry.need), tasks);
    held_.use(agent, queue_.need(job.entry.need), -std::int64_t{tasks});
    end_tasks(job, tasks, {TaskState::Lost}, calls);
  }
}

void JobRunner::silence(std::uint32_t agent) {
  if (!whole_->down.insert(agent).second) return;
  const std::set<std::uint32_t> one{agent};
  const auto take = [&](std::uint32_t job, JobPieces& pieces) {
    for (const JobPieces::Piece& piece : pieces.take_out(one)) {
      whole_->silent[agent].push_back({.job = job, .piece = piece});
    }
  };
  for (auto& [job, run] : whole_->runs) take(job, run.pieces);
  for (auto& [due, victims] : whole_->victims) take(victims.job, victims.pieces);
}

void JobRunner::executor_failed(const ExecutorFailure& failure, Time, Calls&) {
  if (!whole_) return;
  const std::uint32_t agent = whole_->numbers.at(failure.agent);
  for (Whole::Asked& asked : whole_->asked) asked.failed.insert(agent);
  silence(agent);
}

JobRunner::Placed JobRunner::place_whole(Job& job, std::span<const JobQueue::Share> shares) {
  job.live = job.entry.tasks;
  Placed placed{.job = job.entry.id, .pieces = JobPieces(shares), .tasks = {}};
  if (!blocks_ && !shares.front().cards.empty()) {
    placed.pieces = JobPieces(one_share_for_each_task(shares));
  }
  placed.tasks.reserve(tasks_of(job));
  const std::uint32_t end = job.first + tasks_of(job);
  std::uint32_t task = job.first;
  for (const JobQueue::Share& share : shares) {
    for (std::uint32_t i = 0; i < share.agents * share.tasks && task < end; ++i, ++task) {
      placed.tasks.push_back(launch(task, held_.id(share.agent + i / share.tasks),
                                    resources_of(job, share, i % share.tasks)));
      await_no_update(task);
    }
  }
  return placed;
}

void JobRunner::run_whole(Placed placed) {
  const Terms::Delays delays = terms_.whole.value_or(Terms::Delays{});
  const std::uint32_t id = placed.job;
  const Job& job = jobs_[id];
  Whole::Run& run = whole_->runs[id] = {std::move(placed.pieces), now() + delays.start};
  if (const std::shared_ptr<JobHost> host = census().job_host(options().framework)) {
    host->run(id, run.pieces, std::move(placed.tasks), delays.start);
  }
  std::uint32_t starting = run.pieces.tasks();
  Duration known = delays.known + delays.per_task * starting;
  for (const JobPieces::Piece& piece : run.pieces.all()) {
    known = known + delays.per_agent * piece.agents;
  }
  for (const JobPieces::Piece& piece : run.pieces.take_out(whole_->down)) {
    whole_->silent[piece.agent].push_back({.job = id, .piece = piece, .started = false});
    starting -= piece.tasks();
  }
  count_starts(job.first, starting, delays.start + known);
  const TaskScript its = script(job.first);
  if (its.outcome == TaskScript::Outcome::Hang) return;
  if (its.outcome == TaskScript::Outcome::Fail) run.state = TaskState::Failed;
  run.ends = run.starts + its.runs;
  run.alarm = run.ends + delays.ended;
  // Tasks end some milliseconds apart. The master offers the room of the first at once, and the
  // rest a batch later. The answers to the first offer must not queue behind the rest.
  if (!blocks_) run.next_tasks = 1;
  run.step = std::max(delays.batch - delays.known, kStepMin);
  ends_.emplace(run.alarm, id);
}

// Killed tasks end one after the other, and the job returns to the queue after the last. So the
// first waiting job can take the room that is offered until then, as it does with a master.
void JobRunner::kill_whole(const Job& job, Calls& calls) {
  const auto found = whole_->runs.find(job.entry.id);
  if (found == whole_->runs.end()) return;
  const Terms::Delays delays = terms_.whole.value_or(Terms::Delays{});
  Whole::Run& run = found->second;
  announce_end(job, run.pieces, TaskState::Killed, calls);
  const std::int64_t gaps = std::int64_t{run.pieces.tasks()} + 1;
  // An agent reports the end only after the start is acknowledged.
  const Time earliest = blocks_ ? run.starts : run.starts + delays.known * 2;
  const Time dead =
      std::max(now() + delays.killed + options().tasks.grace + delays.dying / gaps, earliest);
  if (run.ends <= dead) return;
  ends_.erase({run.alarm, job.entry.id});
  run.state = TaskState::Killed;
  run.ends = dead;
  run.alarm = dead + delays.dead;
  run.next_tasks = 1;
  run.step = std::max(delays.batch, kStepMin);
  run.step_tasks = static_cast<std::uint32_t>(
      std::max<std::int64_t>(gaps * std::min(run.step, delays.dying).ns / delays.dying.ns, 1));
  ends_.emplace(run.alarm, job.entry.id);
  if (const std::shared_ptr<JobHost> host = census().job_host(options().framework)) {
    host->kill(job.entry.id, dead - now());
  }
}

Time JobRunner::next_end() const {
  return std::min(ends_.empty() ? kTimeMax : ends_.begin()->first,
                  whole_->victims.empty() ? kTimeMax : whole_->victims.begin()->first);
}

void JobRunner::end_due_jobs(Calls& calls) {
  end_due_victims(calls);
  while (!ends_.empty() && ends_.begin()->first <= now()) {
    const std::uint32_t id = ends_.extract(ends_.begin()).value().second;
    Whole::Run& run = whole_->runs.at(id);
    const TaskState state = run.state;
    const JobPieces ended(run.pieces.take_first(run.next_tasks));
    const std::uint32_t tasks = ended.tasks();
    if (blocks_) {
      for (const JobPieces::Piece& piece : ended.all()) {
        blocks_->release(piece.agent, piece.agents, piece.room);
      }
    } else if (tasks > 0) {
      release_allotted(jobs_[id], ended.all(), state, calls);
    }
    if (run.pieces.all().empty()) {
      whole_->runs.erase(id);
    } else {
      if (state != TaskState::Killed) announce_end(jobs_[id], run.pieces, state, calls);
      run.next_tasks = run.step_tasks;
      run.alarm = run.alarm + run.step;
      ends_.emplace(run.alarm, id);
    }
    if (tasks == 0) continue;
    if (blocks_) changed_ = limited_.released = true;
    end_tasks(jobs_[id], tasks, {state}, calls);
  }
}

void JobRunner::unbook(const Job& job, const JobPieces::Piece& piece) {
  if (classes().rules() == nullptr) return;
  for (std::uint32_t i = 0; i < piece.tasks(); ++i) forget(job.first + piece.task + i);
}

void JobRunner::end_tasks(Job& job, std::uint32_t tasks, End how, Calls& calls) {
  count_ends(how.state, tasks);
  job.live -= tasks;
  follow_end(job, job.first, how, calls);
  if (job.live > 0) return;
  // If all its tasks were lost, its alarm is still to come.
  if (const auto run = whole_->runs.extract(job.entry.id)) {
    ends_.erase({run.mapped().alarm, job.entry.id});
  }
  if (classes().rules() == nullptr) {
    for (std::uint32_t i = 0; i < tasks_of(job); ++i) forget(job.first + i);
  }
  retire(job);
}

}  // namespace meseta
