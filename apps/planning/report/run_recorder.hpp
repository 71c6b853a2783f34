// RunRecorder tracks every task of a run, to produce the HTML report, jobs.csv and the Perfetto
// trace. It only observes, and does not affect the run.
//
// It learns what frameworks do from their events, and the backend reports to it what agents do. The
// files are written during the run, but get their final names only in commit().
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
    // The path of jobs.csv. Without a path, the file is not written.
    std::optional<std::string> jobs;
    // The path of the Perfetto trace. Without a path, the file is not written.
    std::optional<std::string> trace;
    std::size_t points_max = 0;
    // The path of job_tasks.csv. The file is written only if some framework starts all tasks of a
    // job together.
    std::optional<std::string> job_tasks = {};
  };
  struct Source {
    const Census* census = nullptr;
    const ScenarioComponents* cast = nullptr;
    Time start;
  };

  [[nodiscard]] static Result<std::unique_ptr<RunRecorder>> create(const Scenario& scenario,
                                                                   const Options& options);

  ~RunRecorder();

  // Call this before the first event of any framework. `source.census` and `source.cast` must stay
  // valid until finish() has returned.
  void begin(const Source& source) { source_ = source; }
  // Records an event that a component has handled, with the actions that it caused. Like all times
  // in this class, `now` is the backend's true time, not the time on a node's clock.
  void handled(const Handled& what, std::span<const Want> wants, Time now);
  void set(Recording::Gauge gauge, Time now, double level) {
    recording_.set(gauge, since_start(now), level);
  }

  // The next four functions pass on what the Census is told while an event is handled. The recorder
  // stores these reports, and later applies them with the time of that event.
  void wished(std::uint32_t framework, const Text& task, Census::Wish wish);
  void waited(Recording::Wait kind, std::uint32_t framework, Duration length);
  void left_unplaced(const Census::Wait& wait);
  void refused(std::uint32_t framework, const TaskInfo& task, TaskState state);

  // The next four functions report the steps of a task on its agent. TaskLedger describes these
  // steps.
  void place(std::uint32_t agent, FrameworkId framework, const TaskInfo& task, Time now);
  void start(std::uint32_t agent, FrameworkId framework, const Text& task, Time at);
  void conclude(std::uint32_t agent, FrameworkId framework, const Text& task, TaskState state,
                const Ref<PreemptionCause>& cause);
  void release(std::uint32_t agent, FrameworkId framework, const Text& task, Time now);

  // Sets the end of the recording. Anything that happens later is recorded as if it happened at
  // `end`.
  void end_at(Time end) { end_ = end; }
  // Closes all open records at the time `at`. Call this after the tasks that are still waiting have
  // been reported to the Census.
  void finish(Time at);
  [[nodiscard]] bool failed() const;  // Returns true if one of the files could not be written.
  [[nodiscard]] Result<void> commit();

  [[nodiscard]] const Recording& recording() const { return recording_; }

 private:
  struct DemandNote {
    TaskLedger::Key task;
    // Whether the task was submitted or withdrawn. If there is no value, the task was never placed,
    // and `demand` is the index of its resource demand.
    std::optional<Census::Wish> wish;
    std::uint32_t demand = 0;
  };
  struct RefusalNote {
    std::uint32_t framework;
    TaskInfo task;
    TaskState state;
  };
  struct WaitNote {
    Recording::Wait kind;
    std::uint32_t framework;
    Duration length;
  };

  RunRecorder(const Scenario& scenario, std::size_t points_max);

  [[nodiscard]] Duration since_start(Time time) const;
  [[nodiscard]] TaskLedger::Key key_of(std::uint32_t agent, FrameworkId framework,
                                       const Text& task) const;
  void flush_notes(Duration now);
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
  std::vector<DemandNote> demand_notes_;
  std::vector<WaitNote> wait_notes_;
  std::unique_ptr<OutputFile> jobs_file_;
  std::unique_ptr<OutputFile> job_tasks_file_;
  std::unique_ptr<OutputFile> trace_file_;
  std::optional<TraceEvents> trace_;
  std::vector<RefusalNote> refusal_notes_;
};

}  // namespace planning
}  // namespace meseta
