#include "planning/report/run_recorder.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/scheduler_events.hpp"
#include "model/components/scenario_components.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/runner.hpp"
#include "planning/report/jobs_csv.hpp"

namespace meseta::cli {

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

std::span<const Demand> demands_of(const SchedulerPolicy* policy) {
  if (const auto* const runner = dynamic_cast<const Runner*>(policy)) return runner->demands();
  if (const auto* const other = dynamic_cast<const LoadFollower*>(policy)) return other->demands();
  return {};
}

void describe_demand(TaskRecord& task, const SchedulerPolicy* policy, std::uint32_t index) {
  const std::span<const Demand> demands = demands_of(policy);
  if (index >= demands.size()) return;
  const Demand& demand = demands[index];
  task.amounts = Usage::amounts_of(demand.resources);
  task.amounts[Usage::Gpus] += std::int64_t{demand.cards} * demand.card_milli;
}

}  // namespace

RunRecorder::RunRecorder(const Scenario& scenario, std::size_t points_max)
    : recording_(scenario, points_max),
      ledger_(
          recording_.layout(),
          {.placed = [this](const TaskRecord& task, Duration now) { recording_.placed(task, now); },
           .closed = [this](const TaskRecord& task) { closed(task); }}) {}

Result<std::unique_ptr<RunRecorder>> RunRecorder::create(const Scenario& scenario,
                                                         const Options& options) {
  std::unique_ptr<RunRecorder> recorder(new RunRecorder(scenario, options.points_max));
  for (const auto& [path, file] :
       {std::pair{options.jobs, &recorder->jobs_file_}, {options.trace, &recorder->trace_file_}}) {
    if (!path) continue;
    auto created = OutputFile::create(*path);
    TRY(created);
    *file = *std::move(created);
  }
  if (options.jobs) recorder->jobs_file_->write(kJobsCsvHead);
  if (options.trace)
    recorder->trace_.emplace(*recorder->trace_file_, recorder->recording_.layout());
  return recorder;
}

Duration RunRecorder::since_start(Time time) const {
  return std::max(std::min(time, end_) - source_.start, Duration{});
}

void RunRecorder::wished(std::uint32_t framework, const Text& task, Census::Wish wish) {
  wished_.push_back({{.framework = framework, .name = task}, wish});
}

void RunRecorder::waited(Recording::Wait kind, std::uint32_t framework, Duration length) {
  waited_.push_back({kind, framework, length});
}

void RunRecorder::left_unplaced(const Census::Wait& wait) {
  wished_.push_back({{.framework = wait.framework, .name = wait.task}, std::nullopt, wait.demand});
}

void RunRecorder::take_notes(Duration now) {
  for (const auto& [task, wish, demand] : wished_) {
    if (wish == Census::Wish::Submitted) {
      ledger_.submit(task, now);
    } else if (wish == Census::Wish::Withdrawn) {
      ledger_.abandon(task, TaskRecord::State::Withdrawn, now);
    } else if (TaskRecord* const record = ledger_.find(task)) {
      describe_demand(*record, source_.cast->policy(task.framework), demand);
    }
  }
  for (const auto& [kind, framework, length] : waited_) {
    recording_.add_wait(kind, framework, length, now);
  }
  wished_.clear();
  waited_.clear();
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
  // The update comes first: the framework may answer it with a new task of the same name.
  if (event.body.is<UpdateForward>()) {
    const StatusUpdate& status = event.as<UpdateForward>().status;
    const TaskLedger::Key key{.framework = framework, .name = status.task};
    const bool ends = is_terminal(status.state) || is_lost(status.state);
    const TaskRecord* const task = ends ? ledger_.find(key) : nullptr;
    if (task != nullptr && task->state == TaskRecord::State::Starting) {
      ledger_.abandon(key, record_state(status.state), now);
    }
  }
  take_notes(now);
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      ledger_.request({.framework = framework, .name = task->name}, *task, now);
    });
  }
  recording_.set_waiting(framework, source_.census->of(framework).pending, now);
}

// The framework is known: it has subscribed before it launched a task.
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
  recording_.closed(task);
  if (jobs_file_) jobs_file_->write(jobs_csv_line(task, recording_.layout()));
  if (trace_) trace_->add_task(task);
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
  take_notes(end);
  ledger_.finish(end);
  recording_.close(end);
  if (!trace_) return;
  trace_counters(*trace_);
  trace_->finish(end);
}

bool RunRecorder::failed() const {
  return (jobs_file_ && jobs_file_->failed()) || (trace_file_ && trace_file_->failed());
}

Result<void> RunRecorder::commit() {
  // A file that has failed comes first: the run was stopped, so the other is not complete.
  if (trace_file_ && trace_file_->failed()) return trace_file_->commit();
  for (OutputFile* const file : {jobs_file_.get(), trace_file_.get()}) {
    if (file == nullptr) continue;
    TRY(file->commit());
  }
  return {};
}

}  // namespace meseta::cli
