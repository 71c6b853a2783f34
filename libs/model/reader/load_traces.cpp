// This file loads the traces of a scenario: it checks their fields, reads their files and checks
// their size.
#include <algorithm>
#include <set>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/trace_formats.hpp"
#include "model/scenario/longest_chain.hpp"
#include "model/traces/job_links.hpp"
#include "model/traces/openb.hpp"
#include "model/traces/scaling.hpp"
#include "model/traces/workload_model.hpp"

namespace meseta {

namespace {

// The maximum number of jobs that scaling or a model may enlarge a trace to. All these jobs are
// kept in memory during a run.
constexpr std::uint64_t kDrawnJobsMax = 10'000'000;

void check_trace_fields(const scenario::Trace& from, const Building& building) {
  const TraceFormat& own = format_of(from);
  for (const TraceFormat& other : trace_formats()) {
    for (const std::string_view field : other.fields) {
      const bool applies =
          std::find(own.fields.begin(), own.fields.end(), field) != own.fields.end();
      if (applies || !building.places.given(from, field)) continue;
      const bool file = field == "nodes" || field == "pods" || field == "jobs";
      building.refuse(from, field,
                      std::string(field) + " does not apply to format " + own.name + "; expected " +
                          (file ? own.files : "this key only with a format such as " + other.name));
    }
  }
  if (from.nodes().empty() && from.pods().empty() && from.jobs().empty()) {
    building.refuse(from, {},
                    std::string("the trace has no ") + (own.nodes != nullptr ? "files" : "file") +
                        "; expected " + own.files + " for format " + own.name);
  }
  if (from.priorities() && own.priorities == nullptr) {
    building.refuse(
        from, "priorities",
        "format " + own.name +
            " has no priorities; expected google, openb or tasks, or a priority in the framework");
  }
  if (from.has_length() && from.use() != scenario::Trace::MODEL) {
    building.refuse(from, "length",
                    "only a model can have a different length; expected use: model");
  }
}

void check_trace_size(const scenario::Trace& from, const TraceSpec& trace,
                      const Building& building) {
  std::uint64_t jobs = scaled_count(trace.jobs.size(), from.scale());
  if (trace.use == TraceSpec::Use::Model && !trace.jobs.empty()) {
    if (trace.length && trace.jobs.front().submit == trace.jobs.back().submit) {
      return building.refuse(from, "length",
                             "all jobs are submitted at the same time, so a model has no arrival "
                             "rate; expected length to be omitted");
    }
    jobs =
        WorkloadModel::count_of(trace.jobs, {.scale_milli = from.scale(), .length = trace.length});
  }
  const bool more = jobs > trace.jobs.size();
  const char* const field = !more ? "jobs" : from.scale() > 1000 ? "scale" : "length";
  if (more && jobs > kDrawnJobsMax) {
    return building.refuse(
        from, field,
        "the trace would have more than 10000000 jobs; expected a smaller " + std::string(field));
  }
  if (const std::uint64_t tasks = tasks_max(trace.jobs, jobs); tasks > kTasksMax) {
    building.refuse(from, field,
                    std::string(more ? "the jobs can have " : "the jobs have ") +
                        std::to_string(tasks) + " tasks; expected at most 100000000");
  }
}

void check_trace_links(const scenario::Trace& from, std::vector<TraceJob>& jobs,
                       const Building& building) {
  std::uint64_t links = 0;
  for (const TraceJob& job : jobs) links += job.after.size();
  if (links == 0) return;
  const bool model = from.use() == scenario::Trace::MODEL;
  if (model || from.end() == scenario::Trace::NEVER) {
    building.findings.warn(building.places.of(from, model ? "use" : "end"),
                           std::string("with ") + (model ? "use: model" : "end: never") +
                               ", the job dependencies in the trace are ignored");
    for (TraceJob& job : jobs) unlink_job(job);
  } else if (scaled_count(links, from.scale()) > kJobLinksMax) {
    building.refuse(
        from, "scale",
        "there would be more than 20000000 dependencies between jobs; expected a smaller scale");
  } else if (const auto chain = longest_chain(jobs); !chain) {
    building.refuse(from, "jobs", chain.error().message);
  } else if (from.scale() != 1000) {
    const std::size_t workflows = workflows_of(jobs).size();
    if (scaled_count(workflows, from.scale()) != workflows) return;
    building.findings.warn(
        building.places.of(from, "scale"),
        "scale has no effect, as it counts whole workflows, and the trace has only " +
            std::to_string(workflows));
  }
}

LoadedTrace load_trace(const TraceSource& source) {
  const scenario::Trace& from = source.from;
  const TraceFormat& format = format_of(from);
  check_trace_fields(from, source.building);
  LoadedTrace loaded{.source = &from, .parallel = format.parallel};
  if (format.nodes != nullptr) loaded.nodes = thinned(format.nodes(source), from.nodes_divisor());
  Recording recording = format.jobs(source);
  if (source.building.findings.any()) return loaded;
  const auto has_priority = [](const TraceJob& job) { return job.priority.has_value(); };
  if (from.priorities() &&
      std::none_of(recording.jobs.begin(), recording.jobs.end(), has_priority)) {
    source.building.refuse(
        from, "priorities",
        std::string("no job in the trace has a priority; expected ") + format.priorities);
  }
  for (std::string& warning : recording.warnings) source.building.findings.warn(std::move(warning));
  const bool never = from.end() == scenario::Trace::NEVER;
  loaded.endless = never;
  Duration turn;
  for (TraceJob& job : recording.jobs) {
    if (from.submit() == scenario::Trace::ONE_BY_ONE)
      submit_at(job, std::exchange(turn, turn + milliseconds(100)));
    if (from.submit() == scenario::Trace::AT_START) submit_at(job, {});
    if (never) {
      job.duration.reset();
      job.estimate.reset();
      job.deadline.reset();
    }
    if (never || from.submit() != scenario::Trace::AT_CREATION) job.recorded_wait.reset();
    loaded.endless = loaded.endless || !job.duration;
  }
  check_trace_links(from, recording.jobs, source.building);
  loaded.processors = recording.processors;
  loaded.labels = std::move(recording.labels);
  TraceSpec& spec = loaded.spec;
  spec.name = from.name();
  spec.jobs = std::move(recording.jobs);
  if (from.use() == scenario::Trace::SHUFFLED) spec.use = TraceSpec::Use::Shuffled;
  if (from.use() == scenario::Trace::MODEL) spec.use = TraceSpec::Use::Model;
  if (from.scale() != 1000) spec.scale_milli = from.scale();
  if (from.has_length()) spec.length = nanoseconds(from.length());
  check_trace_size(from, spec, source.building);
  return loaded;
}

}  // namespace

std::vector<LoadedTrace> load_traces(const scenario::Scenario& from, FileReader& files,
                                     const Building& building) {
  std::vector<LoadedTrace> traces;
  std::set<std::string> names;
  for (const auto& trace : from.traces()) {
    if (!names.insert(trace.name()).second) {
      building.refuse(
          trace, "name",
          "two traces have the name " + quote_input(trace.name()) + "; expected unique names");
    }
    if (building.findings.any()) break;
    traces.push_back(load_trace({trace, files, building}));
  }
  for (const scenario::Framework& framework : from.frameworks()) {
    if (!framework.stages().empty()) traces.push_back(load_stages(framework, building));
  }
  return traces;
}

}  // namespace meseta
