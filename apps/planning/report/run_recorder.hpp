// RunRecorder follows each task of a run, for the report, jobs.csv and the trace. It only observes.
//
// It reads what frameworks do from their events. The backend tells it what agents do. The files
// are written while the run goes on, and get their names in commit().
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/loop/dispatcher.hpp"
#include "model/workload/census.hpp"
#include "planning/report/recording.hpp"
#include "planning/report/task_ledger.hpp"
#include "planning/report/trace_events.hpp"
#include "text/output_file.hpp"

namespace meseta {

class ScenarioComponents;

namespace planning {

class JobLedger;

class RunRecorder {
 public:
  struct Options {
    std::optional<std::string> jobs;   // The path of jobs.csv.
    std::optional<std::string> trace;  // The path of the trace.
    std::size_t points_max = 0;
    std::optional<std::string> job_tasks = {};  // The path of job_tasks.csv, if jobs start whole.
  };
  struct Source {
    const Census* census = nullptr;
    const ScenarioComponents* cast = nullptr;
    Time start;
  };

  [[nodiscard]] static Result<std::unique_ptr<RunRecorder>> create(const Scenario& scenario,
                                                                   const Options& options);

  ~RunRecorder();

  // Before the first event of a framework. The census and the cast are used until finish().
  void begin(const Source& source) { source_ = source; }
  // `now` is the true time, like all times here.
  void handled(const Handled& what, std::span<const Want> wants, Time now);
  void set(Recording::Gauge gauge, Time now, double level) {
    recording_.set(gauge, since_start(now), level);
  }

  // What the census hears during an event. It gets the time of that event.
  void wished(std::uint32_t framework, const Text& task, Census::Wish wish);
  void waited(Recording::Wait kind, std::uint32_t framework, Duration length);
  void left_unplaced(const Census::Wait& wait);
  void refused(std::uint32_t framework, const TaskInfo& task, TaskState state);

  // What agents do: see TaskLedger.
  void place(std::uint32_t agent, FrameworkId framework, const TaskInfo& task, Time now);
  void start(std::uint32_t agent, FrameworkId framework, const Text& task, Time at);
  void conclude(std::uint32_t agent, FrameworkId framework, const Text& task, TaskState state,
                const Ref<PreemptionCause>& cause);
  void release(std::uint32_t agent, FrameworkId framework, const Text& task, Time now);

  // Nothing that happens after this time counts as later than it.
  void end_at(Time end) { end_ = end; }
  // After the census has heard of the tasks that still wait.
  void finish(Time at);
  [[nodiscard]] bool failed() const;  // A file cannot be written.
  [[nodiscard]] Result<void> commit();

  [[nodiscard]] const Recording& recording() const { return recording_; }

 private:
  struct Wished {
    TaskLedger::Key task;
    std::optional<Census::Wish> wish;  // Without: it was not placed, and had this demand.
    std::uint32_t demand = 0;
  };
  struct Refused {
    std::uint32_t framework;
    TaskInfo task;
    TaskState state;
  };
  struct Waited {
    Recording::Wait kind;
    std::uint32_t framework;
    Duration length;
  };

  RunRecorder(const Scenario& scenario, std::size_t points_max);

  [[nodiscard]] Duration since_start(Time time) const;
  [[nodiscard]] TaskLedger::Key key_of(std::uint32_t agent, FrameworkId framework,
                                       const Text& task) const;
  void take_notes(Duration now);
  void framework_handled(std::uint32_t framework, const Event& event, std::span<const Want> wants,
                         Duration now);
  void closed(const TaskRecord& task);
  void task_closed(const TaskRecord& task);
  void job_closed(const TaskRecord& job);
  void trace_counters(TraceEvents& trace) const;

  Source source_;
  Time end_ = kTimeMax;
  Recording recording_;
  TaskLedger ledger_;
  std::unique_ptr<JobLedger> jobs_;
  Lookup<NodeId, std::uint32_t> frameworks_;
  std::vector<Wished> wished_;
  std::vector<Waited> waited_;
  std::unique_ptr<OutputFile> jobs_file_;
  std::unique_ptr<OutputFile> job_tasks_file_;
  std::unique_ptr<OutputFile> trace_file_;
  std::optional<TraceEvents> trace_;
  std::vector<Refused> refused_;
};

}  // namespace planning
}  // namespace meseta
