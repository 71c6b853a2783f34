// All times of a job are computed when the job starts, from its TaskScript and from the mean delays
// of the messages that are not simulated (Terms::Delays). One alarm then replaces all status
// updates of the job's tasks.
//
//     run()          starts                         ends           alarm
//       |--- start ---|------- TaskScript ----------|--- ended ---|-- step --|-- step --|
//                     |- known -| counts as started               the resources are released
//
// With `detail: full`, the tasks of a job do not all end at the same time, and the first resources
// that are offered again can decide which job starts next. So the resources are released in steps,
// one for each batch of offers.
//
// The ends of killed tasks are spread evenly over the time `dying`, so n tasks divide that time
// into n + 1 gaps. The first task ends after one gap, and each step releases one task for each gap
// that fits into the step.
//
// For example, take OwnOffers with 1 ms for a message, 10 ms for a batch, and no grace period. The
// delays are then: start 5 ms, ended 12 ms, killed 3 ms, dead 2 ms, dying 19 ms.
//
// - A job of 100 s that is placed at time 0 runs from 0.005 s to 100.005 s. Its resources are free
//   at 100.017 s.
// - If the job is stopped earlier with 37 live tasks, a gap is 19 / 38 = 0.5 ms. One task's
//   resources are free 3 + 0.5 + 2 = 5.5 ms after the decision. 20 more tasks follow at 15.5 ms,
//   and the last 16 at 25.5 ms. Only then does the job return to the queue.
#include "model/workload/whole_jobs.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

// The minimum time between two releases of one job. Without it, a step would take no time if the
// master offers resources without a batch delay, and each task would need its own event.
constexpr Duration kStepMin = milliseconds(1);

}  // namespace

// Tasks cannot be joined if there are placement rules, because the rules count individual tasks.
bool JobRunner::WholeJobs::joins_tasks() const {
  const std::shared_ptr<JobHost> job_host = host();
  return rules() == nullptr && (!job_host || job_host->joins_tasks());
}

JobRunner::WholeJobs::Run* JobRunner::WholeJobs::run_of(std::uint32_t job) {
  const auto found = runs_.find(job);
  return found == runs_.end() ? nullptr : &found->second;
}

JobRunner::WholeJobs::Placed JobRunner::WholeJobs::place(const Job& job,
                                                         std::span<const JobQueue::Share> shares,
                                                         JobPieces pieces) {
  Placed placed{.job = job.entry.id, .pieces = std::move(pieces), .tasks = {}};
  const std::uint32_t count = runner_.tasks_of(job);
  placed.tasks.reserve(count);
  const std::uint32_t end = job.first + count;
  std::uint32_t task = job.first;
  for (const JobQueue::Share& share : shares) {
    for (std::uint32_t i = 0; i < share.agents * share.tasks && task < end; ++i, ++task) {
      placed.tasks.push_back(runner_.launch(task, held().id(share.agent + i / share.tasks),
                                            resources_of(job, share, i % share.tasks)));
      runner_.await_no_update(task);
    }
  }
  return placed;
}

void JobRunner::WholeJobs::run(Placed placed) {
  const std::uint32_t id = placed.job;
  const Job& job = runner_.jobs_[id];
  Run& run = runs_[id] = {std::move(placed.pieces), now() + delays_.start};
  if (const std::shared_ptr<JobHost> job_host = host()) {
    job_host->run(id, run.pieces, std::move(placed.tasks), delays_.start);
  }
  std::uint32_t starting = run.pieces.tasks();
  Duration known = delays_.known + delays_.per_task * starting;
  for (const JobPieces::Piece& piece : run.pieces.all()) {
    known = known + delays_.per_agent * piece.agents;
  }
  for (const JobPieces::Piece& piece : run.pieces.take_on_agents(down_)) {
    silent_[piece.agent].push_back({.job = id, .piece = piece, .started = false});
    starting -= piece.tasks();
  }
  runner_.count_starts(job.first, starting, delays_.start + known);
  const TaskScript script = runner_.script(job.first);
  if (script.outcome == TaskScript::Outcome::Hang) return;
  if (script.outcome == TaskScript::Outcome::Fail) run.state = TaskState::Failed;
  run.ends = run.starts + script.runs;
  run.alarm = run.ends + delays_.ended;
  run.next_tasks = timing_.first_tasks;
  // The release of the remaining tasks must reach the master before its next allocation batch.
  run.step = std::max(delays_.batch - delays_.known, kStepMin);
  ends_.emplace(run.alarm, id);
}

// Killed tasks end one after another, and the job returns to the queue only after the last has
// ended. Until then, the first waiting job can take the released resources, as it would with a real
// master.
void JobRunner::WholeJobs::kill(const Job& job, Calls&) {
  Run* const run = run_of(job.entry.id);
  if (run == nullptr) return;
  const std::int64_t gaps = std::int64_t{run->pieces.tasks()} + 1;
  const Time dead =
      std::max(now() + delays_.killed + runner_.options().tasks.grace + delays_.dying / gaps,
               run->starts + timing_.shortest_run);
  if (run->ends <= dead) return;  // The job ends by itself before the kill takes effect.
  ends_.erase({run->alarm, job.entry.id});
  run->state = TaskState::Killed;
  run->ends = dead;
  run->alarm = dead + delays_.dead;
  run->next_tasks = 1;
  run->step = std::max(delays_.batch, kStepMin);
  run->step_tasks = static_cast<std::uint32_t>(
      std::max<std::int64_t>(gaps * std::min(run->step, delays_.dying).ns / delays_.dying.ns, 1));
  ends_.emplace(run->alarm, job.entry.id);
  if (const std::shared_ptr<JobHost> job_host = host()) job_host->kill(job.entry.id, dead - now());
}

void JobRunner::WholeJobs::end_due_jobs(Calls& calls) {
  while (!ends_.empty() && ends_.begin()->first <= now()) {
    const std::uint32_t id = ends_.extract(ends_.begin()).value().second;
    Run& run = runs_.at(id);
    const TaskState state = run.state;
    const JobPieces ended(run.pieces.take_first(run.next_tasks));
    // This is 0 if all remaining tasks were preempted or are on machines that are down.
    const std::uint32_t tasks = ended.tasks();
    if (tasks > 0) release(runner_.jobs_[id], ended, run.pieces, state, calls);
    if (run.pieces.all().empty()) {
      runs_.erase(id);
    } else {
      run.next_tasks = run.step_tasks;
      run.alarm = run.alarm + run.step;
      ends_.emplace(run.alarm, id);
    }
    if (tasks > 0) end_tasks(runner_.jobs_[id], tasks, {state}, calls);
  }
}

void JobRunner::WholeJobs::end_tasks(Job& job, std::uint32_t tasks, End how, Calls& calls) {
  runner_.count_ends(how.state, tasks);
  job.live -= tasks;
  runner_.handle_task_end(job, job.first, how, calls);
  if (job.live > 0) return;
  // If all of the job's tasks were lost, its alarm is still pending and must be removed.
  if (const auto run = runs_.extract(job.entry.id)) {
    ends_.erase({run.mapped().alarm, job.entry.id});
  }
  // With placement rules, unbook() has already called forget() for each task when it ended.
  if (rules() == nullptr) {
    const std::uint32_t end = job.first + runner_.tasks_of(job);
    for (std::uint32_t task = job.first; task < end; ++task) runner_.forget(task);
  }
  runner_.retire(job);
}

void JobRunner::WholeJobs::unbook(const Job& job, const JobPieces::Piece& piece) {
  if (rules() == nullptr) return;
  for (std::uint32_t i = 0; i < piece.tasks(); ++i) runner_.forget(job.first + piece.task + i);
}

void JobRunner::WholeJobs::add_agent(std::uint32_t agent) {
  if (agent >= added_.size()) added_.resize(agent + std::size_t{1});
  // If no agent can be lost, the host needs to be told about each agent only once.
  if (added_[agent] && !runner_.terms_.loses_agents && down_.empty()) return;
  if (!added_[agent]) numbers_[held().id(agent)] = agent;
  added_[agent] = true;
  down_.erase(agent);
  if (const std::shared_ptr<JobHost> job_host = host())
    job_host->add_agent(agent, held().id(agent));
}

void JobRunner::WholeJobs::lose_agent(std::uint32_t agent) {
  if (const std::shared_ptr<JobHost> job_host = host()) job_host->lose_agent(agent);
  silence(agent);
}

void JobRunner::WholeJobs::on_computer_ended(AgentId agent) { silence(number_of(agent)); }

void JobRunner::WholeJobs::silence(std::uint32_t agent) {
  if (!down_.insert(agent).second) return;
  const std::set<std::uint32_t> one{agent};
  for (auto& [job, run] : runs_) silence_pieces(job, run.pieces, one);
  on_silenced(one);
}

void JobRunner::WholeJobs::silence_pieces(std::uint32_t job, JobPieces& pieces,
                                          const std::set<std::uint32_t>& agents) {
  for (const JobPieces::Piece& piece : pieces.take_on_agents(agents)) {
    silent_[piece.agent].push_back({.job = job, .piece = piece});
  }
}

void JobRunner::WholeJobs::lose_silent_tasks(std::uint32_t agent, Calls& calls) {
  const auto lost = silent_.extract(agent);
  if (!lost) return;
  for (const Silent& some : lost.mapped()) {
    Job& job = runner_.jobs_[some.job];
    const std::uint32_t tasks = some.piece.tasks();
    unbook(job, some.piece);
    if (!some.started) runner_.count_never_started(job.first, tasks);
    release_lost(job, some.piece);
    end_tasks(job, tasks, {TaskState::Lost}, calls);
  }
}

}  // namespace meseta
