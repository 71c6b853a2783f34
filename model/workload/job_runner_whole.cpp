// The part of JobRunner that runs jobs on its offers without a master, see Terms::alone.
//
// It has one alarm for a job that is not killed. Its events are the same whether or not the tasks
// are joined.
//
// The host tells it at once if a computer ends, but it acts only when the master knows, too:
//
//     executor_failed                 rescinded         agent_failed, or a new offer
//            |----------------------------|--------------------------|
//     its tasks do not end,         it has no room      its tasks are lost, and their
//     and new ones do not start                         jobs are stopped
#include <algorithm>
#include <utility>

#include "model/workload/agent_blocks.hpp"
#include "model/workload/job_host.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

namespace {

// Bounds the events of a killed job, if the master offers without a pause.
constexpr Duration kKillStepMin = milliseconds(1);

}  // namespace

struct JobRunner::Alone {
  struct Run {
    JobPieces pieces;  // Those that are still to end, in `state`.
    Time starts;
    Time ends = kTimeMax;  // By themselves.
    TaskState state = TaskState::Finished;
    Time alarm = kTimeMax;  // When the room of `next_tasks` would be offered.
    std::uint32_t next_tasks = UINT32_MAX;
    Duration step = {};  // If they are killed, `step_tasks` more follow each time after this.
    std::uint32_t step_tasks = 0;
  };
  // Tasks whose computer has ended.
  struct Silent {
    std::uint32_t job = 0;
    std::uint32_t tasks = 0;
    bool started = true;
  };

  std::map<std::uint32_t, Run> runs;                    // By job.
  std::set<std::uint32_t> down;                         // Agents, until their next offer.
  std::map<std::uint32_t, std::vector<Silent>> silent;  // By agent.
  std::map<AgentId, std::uint32_t> numbers;
};

void JobRunner::on_begin() {
  if (!blocks_) return;
  alone_ = std::make_shared<Alone>();
  const std::shared_ptr<JobHost> host = census().job_host();
  if (!host || host->joins_tasks()) replay_.join_tasks();
}

std::uint32_t JobRunner::copies_of(std::uint32_t task) const {
  if (!blocks_) return 1;
  const TraceJob& job = replay_.job(replay_.job_of(task));
  return job.tasks / replay_.tasks_of(job);
}

void JobRunner::own(std::uint32_t agent, const Offer& offer, Calls& calls) {
  lose_silent_tasks(agent, calls);
  alone_->down.erase(agent);
  first_try_ = true;
  alone_->numbers[offer.agent] = agent;
  blocks_->add(agent, Room::of(offer.resources), held_.agents()[agent].model);
  const std::uint32_t of = held_.agent_class(agent);
  if (of >= agents_of_class_.size()) agents_of_class_.resize(of + std::size_t{1});
  std::vector<std::uint32_t>& agents = agents_of_class_[of];
  const auto place = std::lower_bound(agents.begin(), agents.end(), agent);
  if (place == agents.end() || *place != agent) agents.insert(place, agent);
  if (const std::shared_ptr<JobHost> host = census().job_host()) host->offered(agent, offer.agent);
  await_host();
}

// A computer may have ended at this instant, or before its offer came. The host's message about it
// must come before the next decision, so that waits for an alarm at the same instant.
void JobRunner::await_host() { awaits_host_ = terms_.loses_agents && blocks_; }

void JobRunner::disown(std::uint32_t agent) {
  if (const std::shared_ptr<JobHost> host = census().job_host()) host->lose(agent);
  silence(agent);
  blocks_->clear(agent);
  std::erase(agents_of_class_[held_.agent_class(agent)], agent);
}

void JobRunner::agent_failed(AgentId agent, Time now, Calls& calls) {
  if (!alone_ || !alone_->numbers.contains(agent)) return;
  advance(now);
  lose_silent_tasks(alone_->numbers.at(agent), calls);
  settle(calls);
}

void JobRunner::lose_silent_tasks(std::uint32_t agent, Calls& calls) {
  const auto lost = alone_->silent.extract(agent);
  if (!lost) return;
  for (const Alone::Silent& some : lost.mapped()) {
    Job& job = jobs_[some.job];
    if (!some.started) count_never_started(job.first, some.tasks);
    // The agent owes their room, so no job passes another before the stopped jobs have returned.
    held_.use(agent, queue_.need(job.entry.need), some.tasks);
    held_.use(agent, queue_.need(job.entry.need), -std::int64_t{some.tasks});
    end_tasks(job, some.tasks, TaskState::Lost, calls);
  }
}

void JobRunner::silence(std::uint32_t agent) {
  if (!alone_->down.insert(agent).second) return;
  const std::set<std::uint32_t> one{agent};
  for (auto& [job, run] : alone_->runs) {
    for (const JobPieces::Piece& piece : run.pieces.take_out(one)) {
      alone_->silent[agent].push_back({.job = job, .tasks = piece.tasks()});
    }
  }
}

void JobRunner::executor_failed(const ExecutorFailure& failure, Time, Calls&) {
  if (alone_) silence(alone_->numbers.at(failure.agent));
}

void JobRunner::run_whole(Job& job, std::span<const JobQueue::Share> shares) {
  const Terms::Delays delays = terms_.alone.value_or(Terms::Delays{});
  const std::uint32_t id = job.entry.id;
  job.live = job.entry.tasks;
  std::vector<Ref<TaskInfo>> tasks;
  tasks.reserve(tasks_of(job));
  const std::uint32_t end = job.first + tasks_of(job);
  std::uint32_t task = job.first;
  for (const JobQueue::Share& share : shares) {
    for (std::uint32_t i = 0; i < share.agents * share.tasks && task < end; ++i, ++task) {
      tasks.push_back(launch(task, held_.id(share.agent + i / share.tasks),
                             resources_of(job, share, i % share.tasks)));
      await_no_update(task);
    }
  }
  Alone::Run& run = alone_->runs[id] = {JobPieces(shares), now() + delays.start};
  if (const std::shared_ptr<JobHost> host = census().job_host()) {
    host->run(id, run.pieces, std::move(tasks), delays.start);
  }
  std::uint32_t starting = job.entry.tasks;
  for (const JobPieces::Piece& piece : run.pieces.take_out(alone_->down)) {
    alone_->silent[piece.agent].push_back({.job = id, .tasks = piece.tasks(), .started = false});
    starting -= piece.tasks();
  }
  count_starts(job.first, starting, delays.start + delays.known);
  const TaskScript its = script(job.first);
  if (its.outcome == TaskScript::Outcome::Hang) return;
  if (its.outcome == TaskScript::Outcome::Fail) run.state = TaskState::Failed;
  run.ends = run.starts + its.runs;
  run.alarm = run.ends + delays.offered;
  ends_.emplace(run.alarm, id);
}

// Killed tasks end one after the other, and the job returns to the queue after the last. So the
// first waiting job can take the room that is offered until then, as it does with a master.
void JobRunner::kill_whole(const Job& job) {
  const auto found = alone_->runs.find(job.entry.id);
  if (found == alone_->runs.end()) return;
  const Terms::Delays delays = terms_.alone.value_or(Terms::Delays{});
  Alone::Run& run = found->second;
  const std::int64_t gaps = std::int64_t{run.pieces.tasks()} + 1;
  const Time dead =
      std::max(now() + delays.killed + options().tasks.grace + delays.dying / gaps, run.starts);
  if (run.ends <= dead) return;
  ends_.erase({run.alarm, job.entry.id});
  run.state = TaskState::Killed;
  run.alarm = dead + delays.known;
  run.next_tasks = 1;
  run.step = std::max(delays.batch, kKillStepMin);
  run.step_tasks = static_cast<std::uint32_t>(
      std::max<std::int64_t>(gaps * std::min(run.step, delays.dying).ns / delays.dying.ns, 1));
  ends_.emplace(run.alarm, job.entry.id);
  if (const std::shared_ptr<JobHost> host = census().job_host()) {
    host->kill(job.entry.id, dead - now());
  }
}

void JobRunner::end_due_jobs(Calls& calls) {
  while (!ends_.empty() && ends_.begin()->first <= now()) {
    const std::uint32_t id = ends_.extract(ends_.begin()).value().second;
    Alone::Run& run = alone_->runs.at(id);
    const TaskState state = run.state;
    std::uint32_t tasks = 0;
    for (const JobPieces::Piece& piece : run.pieces.take_first(run.next_tasks)) {
      blocks_->release(piece.agent, piece.agents, piece.room);
      tasks += piece.tasks();
    }
    if (run.pieces.all().empty()) {
      alone_->runs.erase(id);
    } else {
      run.next_tasks = run.step_tasks;
      run.alarm = run.alarm + run.step;
      ends_.emplace(run.alarm, id);
    }
    if (tasks == 0) continue;
    changed_ = limited_.released = true;
    end_tasks(jobs_[id], tasks, state, calls);
  }
}

void JobRunner::end_tasks(Job& job, std::uint32_t tasks, TaskState state, Calls& calls) {
  count_ends(state, tasks);
  job.live -= tasks;
  follow_end(job, job.first, state, calls);
  if (job.live > 0) return;
  // If all its tasks were lost, its alarm is still to come.
  if (const auto run = alone_->runs.extract(job.entry.id)) {
    ends_.erase({run.mapped().alarm, job.entry.id});
  }
  for (std::uint32_t i = 0; i < tasks_of(job); ++i) forget(job.first + i);
  retire(job);
}

// Returns the number of tasks that fit.
std::uint64_t JobRunner::look_at_blocks(const JobQueue::Job& job, std::vector<Seen>& seen) {
  const Need& need = queue_.need(job.need);
  std::uint64_t copies = 0;
  for (const JobQueue::Agent& block : blocks_->all()) {
    if (!need.accepts(block.model)) continue;
    copies += std::uint64_t{block.count} * block.free.copies(need, job.tasks);
    const Obstacle lack = block.free.lack(need);
    if (block.count == 1) {
      if (held_.has(block.first)) seen.push_back({held_.agent_class(block.first), lack});
      continue;
    }
    for (std::uint32_t of = 0; of < agents_of_class_.size(); ++of) {
      const std::vector<std::uint32_t>& agents = agents_of_class_[of];
      const auto from = std::lower_bound(agents.begin(), agents.end(), block.first);
      const auto to = std::lower_bound(from, agents.end(), block.first + block.count);
      seen.push_back({of, lack, static_cast<std::uint32_t>(to - from)});
    }
  }
  return copies;
}

}  // namespace meseta
