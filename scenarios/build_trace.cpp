// The traces of a scenario: reads the files, makes jobs of the rows and selects jobs for
// frameworks.
#include <algorithm>
#include <filesystem>
#include <set>
#include <type_traits>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "scenarios/builders.hpp"
#include "scenarios/known_names.hpp"
#include "workload/trace/scaling.hpp"
#include "workload/trace/task_list.hpp"

namespace meseta {

namespace {

class TraceLoader {
 public:
  TraceLoader(const scenario::Trace& from, FileReader& files, const Building& building)
      : from_(from), files_(files), building_(building) {}

  LoadedTrace load() {
    loaded_.source = &from_;
    loaded_.spec.name = from_.name();
    loaded_.endless = from_.end() == scenario::Trace::NEVER;
    loaded_.parallel = from_.format() == scenario::Trace::SWF;
    if (from_.use() == scenario::Trace::SHUFFLED) loaded_.spec.use = TraceSpec::Use::Shuffled;
    if (from_.scale() != 1000) loaded_.spec.scale_milli = from_.scale();
    if (from_.format() == scenario::Trace::OPENB) {
      load_openb();
    } else if (from_.format() == scenario::Trace::TASKS) {
      load_tasks();
    } else {
      load_swf();
    }
    count_tasks();
    return std::move(loaded_);
  }

 private:
  void load_openb() {
    refuse_given({"jobs", "cpus_per_processor", "mem_per_processor"}, "openb");
    if (from_.nodes().empty() && from_.pods().empty()) {
      building_.refuse(from_, {},
                       "the trace has no files; expected nodes, pods or both for format openb");
    }
    if (!from_.nodes().empty()) {
      loaded_.nodes =
          thinned(parsed(from_.nodes(), "nodes", parse_openb_nodes), from_.nodes_divisor());
    }
    if (!from_.pods().empty()) {
      const OpenbUse use{.submit = from_.submit() == scenario::Trace::AT_CREATION,
                         .end = !loaded_.endless};
      loaded_.pods = parsed(from_.pods(), "pods", [use](auto bytes, auto file) {
        return read_openb_pods(bytes, file, use);
      });
    }
    for (const OpenbPod& pod : loaded_.pods) add(job_of(pod));
  }

  void load_swf() {
    refuse_given({"nodes", "pods", "nodes_divisor"}, "swf");
    if (from_.jobs().empty()) {
      building_.refuse(from_, {}, "the trace has no file; expected jobs for format swf");
      return;
    }
    SwfLog log = parsed(from_.jobs(), "jobs", read_swf);
    if (building_.findings.any()) return;
    loaded_.swf = std::move(log.jobs);
    for (std::string& warning : log.warnings) building_.findings.warn(std::move(warning));
    if (!loaded_.endless) drop_jobs_without_run_time();
    const SwfProcessor processor{.cpus_milli = from_.cpus_per_processor(),
                                 .mem_mib = from_.mem_per_processor()};
    for (const SwfJob& job : loaded_.swf) add(job_of(job, processor));
  }

  void load_tasks() {
    TaskList list = parsed(from_.jobs(), "jobs", read_task_list);
    loaded_.frameworks = std::move(list.frameworks);
    for (TraceJob& job : list.jobs) add(std::move(job));
    for (const TraceJob& job : loaded_.spec.jobs)
      loaded_.endless = loaded_.endless || !job.duration;
  }

  void drop_jobs_without_run_time() {
    const auto first = std::find_if(loaded_.swf.begin(), loaded_.swf.end(), lacks_run_time);
    if (first == loaded_.swf.end()) return;
    const std::string such =
        "neither run time nor CPU time, such as job " + std::to_string(first->number);
    const auto dropped = std::erase_if(loaded_.swf, lacks_run_time);
    const std::string path = path_of(from_.jobs());
    if (loaded_.swf.empty()) {
      building_.refuse(
          from_, "jobs",
          "all jobs of " + path + " have " + such + "; expected one that ran, or end: never");
    }
    building_.findings.warn(path + ": left out: " + std::to_string(dropped) + " jobs with " + such);
  }

  // Reads one file. Empty after an error.
  template <class Parse, class T = typename std::invoke_result_t<Parse, std::string_view,
                                                                 std::string_view>::value_type>
  T parsed(const std::string& file, std::string_view field, Parse parse) {
    if (building_.findings.any()) return {};
    const std::string path = path_of(file);
    const auto bytes = files_.read(path);
    if (!bytes) {
      building_.refuse(from_, field, bytes.error().message);
      return {};
    }
    auto rows = parse(*bytes, path);
    if (rows) return *std::move(rows);
    building_.findings.refuse(rows.error());
    return {};
  }

  // `dir` is relative to the scenario file. If it comes from --set, it is relative to the current
  // folder.
  std::string path_of(const std::string& file) const {
    std::filesystem::path path(from_.dir());
    if (!building_.places.of(from_, "dir").overridden()) {
      path = std::filesystem::path(building_.findings.sources().file).parent_path() / path;
    }
    return (path / file).lexically_normal().string();
  }

  void add(TraceJob job) {
    if (from_.submit() == scenario::Trace::AT_START) {
      if (job.deadline) job.deadline = *job.deadline - job.submit;
      job.submit = {};
    }
    if (loaded_.endless) {
      job.duration.reset();
      job.deadline.reset();
    }
    loaded_.spec.jobs.push_back(std::move(job));
  }

  void count_tasks() {
    const std::uint64_t tasks = scaled_tasks_max(loaded_.spec.jobs, from_.scale());
    if (tasks > kTasksMax) {
      building_.refuse(
          from_, "jobs",
          "the jobs have " + std::to_string(tasks) + " tasks; expected at most 100000000");
    }
  }

  void refuse_given(std::initializer_list<const char*> fields, const std::string& format) {
    for (const char* const field : fields) {
      if (!building_.places.given(from_, field)) continue;
      building_.refuse(from_, field,
                       std::string(field) + " is not for format " + format + "; expected " +
                           (format == "swf" ? "jobs" : "nodes, pods or both"));
    }
  }

  const scenario::Trace& from_;
  FileReader& files_;
  const Building& building_;
  LoadedTrace loaded_;
};

// One condition of a selection.
struct Criterion {
  const char* field;
  const std::string& wanted;
  std::string (*of)(const LoadedTrace& trace, std::size_t job);
  bool openb;
};

std::vector<Criterion> criteria_of(const scenario::TracePart::Select& select) {
  return {
      {"qos", select.qos(), [](const LoadedTrace& t, std::size_t i) { return t.pods[i].qos; },
       true},
      {"queue", select.queue(),
       [](const LoadedTrace& t, std::size_t i) { return std::to_string(t.swf[i].queue); }, false},
      {"partition", select.partition(),
       [](const LoadedTrace& t, std::size_t i) { return std::to_string(t.swf[i].partition); },
       false},
      {"user", select.user(),
       [](const LoadedTrace& t, std::size_t i) { return std::to_string(t.swf[i].user); }, false},
      {"group", select.group(),
       [](const LoadedTrace& t, std::size_t i) { return std::to_string(t.swf[i].group); }, false}};
}

std::vector<std::string> values_of(const LoadedTrace& trace, const Criterion& criterion) {
  constexpr std::size_t kShownMax = 20;
  std::set<std::string> values;
  for (std::size_t i = 0; i < trace.spec.jobs.size() && values.size() < kShownMax; ++i) {
    std::string value = criterion.of(trace, i);
    if (!value.empty()) values.insert(std::move(value));
  }
  return {values.begin(), values.end()};
}

// Removes the jobs that do not match. If none is left, that is an error, probably a misspelled
// value.
void keep(std::vector<std::uint32_t>& jobs, const LoadedTrace& trace, const Criterion& criterion,
          const scenario::TracePart::Select& from, const Building& building) {
  if (criterion.wanted.empty()) return;
  const bool openb = trace.source->format() == scenario::Trace::OPENB;
  if (criterion.openb != openb) {
    building.refuse(from, criterion.field,
                    std::string(criterion.field) + " is not for format " +
                        (openb ? "openb; expected qos"
                               : "swf; expected queue, partition, user, "
                                 "group"));
    return;
  }
  std::erase_if(jobs,
                [&](std::uint32_t job) { return criterion.of(trace, job) != criterion.wanted; });
  if (jobs.empty()) {
    building.refuse(from, criterion.field,
                    std::string(criterion.field) + " " + meseta::quoted(criterion.wanted) +
                        " selects no job" +
                        known_names(criterion.wanted, values_of(trace, criterion),
                                    "a list of pods with this column"));
  }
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
          "two traces have the name " + meseta::quoted(trace.name()) + "; expected unique names");
    }
    if (building.findings.any()) break;
    traces.push_back(TraceLoader(trace, files, building).load());
  }
  return traces;
}

TraceLoad build_trace_load(const scenario::TracePart& from, const std::vector<LoadedTrace>& traces,
                           const Building& building) {
  TraceLoad made;
  const auto found = std::find_if(traces.begin(), traces.end(), [&](const LoadedTrace& trace) {
    return from.trace().empty() ? traces.size() == 1 : trace.spec.name == from.trace();
  });
  if (found == traces.end()) {
    std::vector<std::string> names;
    names.reserve(traces.size());
    for (const LoadedTrace& trace : traces) names.push_back(trace.spec.name);
    const std::string what =
        !from.trace().empty() ? "there is no trace " + meseta::quoted(from.trace())
        : traces.empty()      ? "the scenario has no traces"
                              : "the scenario has several traces, and none is named";
    building.refuse(from, "trace", what + known_names(from.trace(), names, "one in traces"));
    return made;
  }
  made.trace = static_cast<std::uint32_t>(found - traces.begin());
  for (std::uint32_t i = 0; i < found->spec.jobs.size(); ++i) made.jobs.push_back(i);
  if (!found->frameworks.empty() && !from.select().framework().empty()) {
    std::erase_if(made.jobs,
                  [&](auto job) { return found->frameworks[job] != from.select().framework(); });
    return made;
  }
  for (const Criterion& criterion : criteria_of(from.select())) {
    keep(made.jobs, *found, criterion, from.select(), building);
  }
  return made;
}

}  // namespace meseta
