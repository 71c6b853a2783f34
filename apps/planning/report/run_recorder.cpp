#include "planning/report/run_recorder.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/scheduler_events.hpp"
#include "model/components/scenario_components.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/runner.hpp"
#include "model/workload/trace_replay.hpp"
#include "planning/report/job_ledger.hpp"
#include "planning/report/jobs_csv.hpp"

namespace meseta::planning {

namespace {

TaskRecord::State record_state(TaskState end) {
  switch (end) {
    case TaskState::Finished:
      return TaskRecord::State::Finished;
    case TaskState::Failed:
      return TaskRecord::State::Failed;
    case TaskState::Killed:
      return TaskRecord::State::Killed;
    case TaskState::Error:
      return TaskRecord::State::Error;
    default:
      return TaskRecord::State::Lost;
  }
}

const Load* load_of_policy(const SchedulerPolicy* policy) {
  if (const auto* const runner = dynamic_cast<const Runner*>(policy)) return &runner->load();
  if (const auto* const other = dynamic_cast<const LoadFollower*>(policy)) return &other->load();
  return nullptr;
}

void describe_demand(TaskRecord& task, const SchedulerPolicy* policy, std::uint32_t index) {
  const Load* const load = load_of_policy(policy);
  if (load == nullptr || index >= load->demands().size()) return;
  const Demand& demand = load->demands()[index];
  task.amounts = Usage::amounts_of(demand.resources);
  task.amounts[Usage::Gpus] += std::int64_t{demand.cards} * demand.card_milli;
}

}  // namespace

RunRecorder::RunRecorder(const Scenario& scenario, std::size_t points_max)
    : recording_(scenario, points_max),
      ledger_(
          recording_.layout(),
          {.placed = [this](const TaskRecord& task, Duration now) { recording_.placed(task, now); },
           .closed = [this](const TaskRecord& task) { closed(task); }}),
      jobs_(std::make_unique<JobLedger>(recording_.layout(),
                                        [this](const TaskRecord& job) { job_closed(job); })) {}

RunRecorder::~RunRecorder() = default;

Result<std::unique_ptr<RunRecorder>> RunRecorder::create(const Scenario& scenario,
                                                         const Options& options) {
  std::unique_ptr<RunRecorder> recorder(new RunRecorder(scenario, options.points_max));
  const bool joins = std::ranges::any_of(recorder->recording_.layout().frameworks,
                                         &RunLayout::Framework::starts_whole);
  for (const auto& [path, file] :
       {std::pair{options.jobs, &recorder->jobs_file_},
        {joins ? options.job_tasks : std::nullopt, &recorder->job_tasks_file_},
        {options.trace, &recorder->trace_file_}}) {
    if (!path) continue;
    auto created = OutputFile::create(*path);
    TRY(created);
    *file = *std::move(created);
  }
  if (options.jobs) recorder->jobs_file_->write(kJobsCsvHead);
  if (recorder->job_tasks_file_) recorder->job_tasks_file_->write(kJobsCsvHead);
  if (options.trace)
    recorder->trace_.emplace(*recorder->trace_file_, recorder->recording_.layout());
  return recorder;
}

Duration RunRecorder::since_start(Time time) const {
  return std::max(std::min(time, end_) - source_.start, Duration{});
}

void RunRecorder::wished(std::uint32_t framework, const Text& task, Census::Wish wish) {
  demand_notes_.push_back({{.framework = framework, .name = task}, wish});
}

void RunRecorder::waited(Recording::Wait kind, std::uint32_t framework, Duration length) {
  wait_notes_.push_back({kind, framework, length});
}

void RunRecorder::left_unplaced(const Census::Wait& wait) {
  demand_notes_.push_back(
      {{.framework = wait.framework, .name = wait.task}, std::nullopt, wait.demand});
}

void RunRecorder::refused(std::uint32_t framework, const TaskInfo& task, TaskState state) {
  refusal_notes_.push_back({framework, task, state});
}

void RunRecorder::flush_notes(Duration now) {
  for (const auto& [task, wish, demand] : demand_notes_) {
    if (wish == Census::Wish::Submitted) {
      ledger_.submit(task, now);
    } else if (wish == Census::Wish::Withdrawn) {
      ledger_.abandon(task, TaskRecord::State::Withdrawn, now);
    } else if (TaskRecord* const record = ledger_.find(task)) {
      describe_demand(*record, source_.cast->policy(task.framework), demand);
    }
  }
  for (const auto& [kind, framework, length] : wait_notes_) {
    recording_.add_wait(kind, framework, length, now);
  }
  for (const auto& [framework, task, state] : std::exchange(refusal_notes_, {})) {
    const TaskLedger::Key key{.framework = framework, .name = task.name};
    ledger_.request(key, task, now);
    ledger_.abandon(key, record_state(state), now);
  }
  demand_notes_.clear();
  wait_notes_.clear();
}

void RunRecorder::handled(const Handled& what, std::span<const Want> wants, Time now) {
  if (what.event.body.is<Boot>() && what.event.as<Boot>().role == Boot::Role::Scheduler) {
    frameworks_[what.target] = what.event.as<Boot>().index;
  }
  if (const std::uint32_t* const framework = frameworks_.find(what.target)) {
    framework_handled(*framework, what.event, wants, since_start(now));
  }
}

void RunRecorder::framework_handled(std::uint32_t framework, const Event& event,
                                    std::span<const Want> wants, Duration now) {
  // Process the status update first, because the framework may respond to it by submitting a new
  // task with the same name.
  if (event.body.is<UpdateForward>()) {
    const StatusUpdate& status = event.as<UpdateForward>().status;
    const TaskLedger::Key key{.framework = framework, .name = status.task};
    const bool ends = is_terminal(status.state) || is_lost(status.state);
    const TaskRecord* const task = ends ? ledger_.find(key) : nullptr;
    if (task != nullptr && task->state == TaskRecord::State::Starting) {
      ledger_.abandon(key, record_state(status.state), now);
    }
  }
  flush_notes(now);
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      ledger_.request({.framework = framework, .name = task->name}, *task, now);
    });
  }
  recording_.set_waiting(framework, source_.census->of(framework).pending, now);
}

// The census always knows the framework, because a framework subscribes before it launches a task.
TaskLedger::Key RunRecorder::key_of(std::uint32_t agent, FrameworkId framework,
                                    const Text& task) const {
  const std::uint32_t* const index = source_.census->find(framework);
  CHECK(index != nullptr);
  return {*index, agent, task};
}

void RunRecorder::place(std::uint32_t agent, FrameworkId framework, const TaskInfo& task,
                        Time now) {
  ledger_.place(key_of(agent, framework, task.name), task, since_start(now));
}

void RunRecorder::start(std::uint32_t agent, FrameworkId framework, const Text& task, Time at) {
  ledger_.start(key_of(agent, framework, task), at - source_.start);
}

void RunRecorder::conclude(std::uint32_t agent, FrameworkId framework, const Text& task,
                           TaskState state, const Ref<PreemptionCause>& cause) {
  ledger_.conclude(key_of(agent, framework, task), record_state(state), cause);
}

void RunRecorder::release(std::uint32_t agent, FrameworkId framework, const Text& task, Time now) {
  ledger_.release(key_of(agent, framework, task), since_start(now));
}

void RunRecorder::closed(const TaskRecord& task) {
  if (!source_.census->jobs().contains(task.framework)) return task_closed(task);
  const auto* const replay =
      dynamic_cast<const TraceReplay*>(load_of_policy(source_.cast->policy(task.framework)));
  const auto name = replay != nullptr ? replay->parse(task.name) : std::nullopt;
  if (!name) return task_closed(task);
  const std::uint32_t position = replay->job_of(name->task);
  TaskRecord part = task;
  part.estimate = replay->job(position).estimate;
  if (recording_.layout().frameworks[task.framework].has_jobs) part.job = position;
  task_closed(part);
  if (part.job) jobs_->add(part, replay->job(position), name->attempt);
}

void RunRecorder::task_closed(const TaskRecord& task) {
  const RunLayout& layout = recording_.layout();
  recording_.closed(task);
  const bool joined = task.job && layout.frameworks[task.framework].starts_whole;
  if (jobs_file_ && !joined) jobs_file_->write(jobs_csv_line(task, layout));
  if (job_tasks_file_) job_tasks_file_->write(jobs_csv_line(task, layout));
  if (trace_) trace_->add_task(task);
}

// A job gets a single line in jobs.csv only if its tasks start together. Tasks that start
// separately hold their CPUs at different times, which one line cannot express.
void RunRecorder::job_closed(const TaskRecord& job) {
  const RunLayout& layout = recording_.layout();
  const JobBook& book = source_.census->jobs().at(job.framework);
  if (!book.jobs().at(job.job.value_or(0)).too_large) recording_.job_closed(job);
  if (jobs_file_ && layout.frameworks[job.framework].starts_whole)
    jobs_file_->write(jobs_csv_line(job, layout));
}

void RunRecorder::trace_counters(TraceEvents& trace) const {
  struct Counter {
    const char* name;
    Recording::Gauge gauge;
    double unit;
  };
  const Timeline& timeline = recording_.timeline();
  for (const auto& [name, gauge, unit] : {Counter{"cpus used", Recording::Cpus, 1000},
                                          {"mem used (MB)", Recording::Mem, 1000},
                                          {"gpus used", Recording::Gpus, 1000},
                                          {"tasks waiting", Recording::Waiting, 1},
                                          {"tasks running", Recording::Running, 1},
                                          {"agents up", Recording::AgentsUp, 1}}) {
    if (gauge == Recording::Gpus && recording_.layout().total[Usage::Gpus] == 0) continue;
    std::vector<double> values = timeline.means(gauge);
    for (double& value : values) value /= unit;
    trace.add_counter(name, values, timeline.interval());
  }
}

void RunRecorder::finish(Time at) {
  const Duration end = at - source_.start;
  flush_notes(end);
  ledger_.finish(end);
  jobs_->finish();
  recording_.close(end);
  if (!trace_) return;
  trace_counters(*trace_);
  trace_->finish(end);
}

bool RunRecorder::failed() const {
  const auto fails = [](const auto& file) { return file && file->failed(); };
  return fails(jobs_file_) || fails(job_tasks_file_) || fails(trace_file_);
}

Result<void> RunRecorder::commit() {
  const std::array files{jobs_file_.get(), job_tasks_file_.get(), trace_file_.get()};
  // Report a failed file before committing any other file. The failure has stopped the run, so the
  // other files are incomplete.
  for (OutputFile* const file : files) {
    if (file != nullptr && file->failed()) return file->commit();
  }
  for (OutputFile* const file : files) {
    if (file == nullptr) continue;
    TRY(file->commit());
  }
  return {};
}

}  // namespace meseta::planning
