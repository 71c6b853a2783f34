#include "model/reader/trace_formats.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <type_traits>
#include <utility>

#include "engine/base/check.hpp"
#include "model/traces/azure.hpp"
#include "model/traces/batsim.hpp"
#include "model/traces/google.hpp"
#include "model/traces/job_links.hpp"
#include "model/traces/openb.hpp"
#include "model/traces/philly.hpp"
#include "model/traces/sacct.hpp"
#include "model/traces/swf.hpp"
#include "model/traces/table.hpp"
#include "model/traces/task_list.hpp"

namespace meseta {

namespace {

// Reads and parses the file that the trace's `field` specifies. Returns an empty result if the
// field is not set, or after an error.
template <class Parse, class... Options>
auto parsed_file(const TraceSource& source, std::string_view field, Parse parse,
                 const Options&... options) {
  using Parsed = typename std::invoke_result_t<Parse, std::string_view, std::string_view,
                                               Options...>::value_type;
  const scenario::Trace& from = source.from;
  const std::string& file = field == "nodes"  ? from.nodes()
                            : field == "pods" ? from.pods()
                                              : from.jobs();
  if (file.empty() || source.building.findings.any()) return Parsed{};
  const std::string path = source.path_of(file);
  const auto bytes = source.files.read(path);
  if (!bytes) {
    source.building.refuse(from, field, bytes.error().message);
    return Parsed{};
  }
  auto rows = parse(*bytes, path, options...);
  if (rows) return *std::move(rows);
  source.building.findings.refuse(rows.error());
  return Parsed{};
}

// Like parsed_file(), but for a parser whose last parameter is a list for warnings. The warnings
// are added to the scenario's findings.
template <class Parse, class... Options>
auto parsed_table(const TraceSource& source, std::string_view field, Parse parse,
                  const Options&... options) {
  std::vector<std::string> warnings;
  auto rows = parsed_file(source, field, parse, options..., &warnings);
  for (std::string& warning : warnings) source.building.findings.warn(std::move(warning));
  return rows;
}

// Describes how to convert the values of a job label, such as `qos`, into priorities.
struct PriorityLabel {
  std::string_view name;
  std::optional<Priority> (*read)(std::string_view value);
  const char* expected;
};

void assign_priorities(const TraceSource& source, const PriorityLabel& from, Recording& to) {
  if (!source.from.priorities()) return;
  for (const TraceLabel& label : to.labels) {
    if (label.field != from.name) continue;
    for (const auto& [value, jobs] : label.jobs) {
      const std::optional<Priority> priority = from.read(value);
      if (!priority) {
        return source.building.refuse(source.from, "priorities",
                                      "job " + quote_input(to.jobs[jobs.front()].name) +
                                          " has the " + label.field + " " + quote_input(value) +
                                          "; expected " + from.expected);
      }
      for (const std::uint32_t job : jobs) to.jobs[job].priority = priority;
    }
  }
}

std::optional<Priority> openb_priority(std::string_view qos) {
  if (same_word(qos, "BE")) return 0;
  if (same_word(qos, "Burstable")) return 100;
  if (same_word(qos, "LS")) return 200;
  if (same_word(qos, "Guaranteed")) return 300;
  return std::nullopt;
}

std::optional<Priority> google_priority(std::string_view digits) {
  const auto number = read_number(digits);
  if (!number || std::cmp_greater(*number, kPriorityMax)) return std::nullopt;
  return static_cast<Priority>(*number);
}

std::vector<TraceNode> openb_nodes(const TraceSource& source) {
  return parsed_table(source, "nodes", read_openb_node_table);
}

Recording openb_jobs(const TraceSource& source) {
  const OpenbUse use{.submit = source.from.submit() == scenario::Trace::AT_CREATION,
                     .end = source.from.end() != scenario::Trace::NEVER};
  Recording recording = Recording::with_labels({"qos"});
  for (const OpenbPod& pod : parsed_table(source, "pods", read_openb_pod_table, use)) {
    recording.add(job_of(pod), {pod.qos});
  }
  assign_priorities(source, {"qos", openb_priority, "BE, Burstable, LS or Guaranteed"}, recording);
  return recording;
}

// Removes the jobs for which `is_dropped` returns true, and adds a warning. `which` describes these
// jobs in messages, after the words "jobs that".
void drop_swf_jobs(const TraceSource& source, SwfLog& log, bool (*is_dropped)(const SwfJob&),
                   const std::string& which) {
  const auto first = std::find_if(log.jobs.begin(), log.jobs.end(), is_dropped);
  if (first == log.jobs.end()) return;
  const std::string such = ", such as job " + std::to_string(first->number);
  const auto dropped = std::erase_if(log.jobs, is_dropped);
  const std::string path = source.path_of(source.from.jobs());
  if (log.jobs.empty()) {
    source.building.refuse(source.from, "jobs",
                           path + " has only jobs that " + which + such +
                               "; expected at least one job that ran, or end: never");
  }
  log.warnings.push_back(path + ": left out jobs that " + which + ": " + std::to_string(dropped) +
                         such);
}

Recording swf_jobs(const TraceSource& source) {
  SwfLog log = parsed_file(source, "jobs", read_swf);
  if (source.from.end() != scenario::Trace::NEVER) {
    drop_swf_jobs(source, log, lacks_run_time, "have neither run time nor CPU time");
    drop_swf_jobs(source, log, never_ran, "never ran");
  }
  const SwfProcessor processor{.cpus_milli = source.from.cpus_per_processor(),
                               .mem_mib = source.from.mem_per_processor()};
  Recording recording = Recording::with_labels({"queue", "partition", "user", "group"});
  recording.warnings = std::move(log.warnings);
  recording.jobs.reserve(log.jobs.size());
  recording.processors = log.processors;
  std::vector<NamedLink> links;
  for (const SwfJob& job : log.jobs) {
    if (job.preceding > 0)
      links.push_back(
          {static_cast<std::uint32_t>(recording.jobs.size()), std::to_string(job.preceding)});
    recording.add(job_of(job, processor), {std::to_string(job.queue), std::to_string(job.partition),
                                           std::to_string(job.user), std::to_string(job.group)});
  }
  const auto linked =
      link_by_names(recording.jobs, links, source.path_of(source.from.jobs()), recording.warnings);
  if (!linked) source.building.findings.refuse(linked.error());
  return recording;
}

Recording listed_jobs(const TraceSource& source) {
  TaskList list = parsed_file(
      source, "jobs", source.from.priorities() ? read_task_list_with_priorities : read_task_list);
  Recording recording = Recording::with_labels({"framework"});
  recording.warnings = std::move(list.warnings);
  // Move the jobs instead of adding them one by one, because a second list would double the memory
  // for a large trace.
  recording.jobs = std::move(list.jobs);
  for (std::uint32_t i = 0; i < recording.jobs.size(); ++i) {
    if (!list.frameworks[i].empty()) recording.labels[0].jobs[list.frameworks[i]].push_back(i);
  }
  return recording;
}

Recording batsim_jobs(const TraceSource& source) {
  const scenario::Trace& from = source.from;
  BatsimHost host{.cpus_milli = from.cpus_per_processor(), .mem_mib = from.mem_per_processor()};
  if (from.has_gflops_per_processor()) host.megaflops = from.gflops_per_processor();
  return parsed_file(source, "jobs", read_batsim, host);
}

GoogleMachine largest_machine(const scenario::Trace& from) {
  return {.cpus_milli = from.machine_cpus(), .mem_mib = from.machine_mem()};
}

std::vector<TraceNode> google_nodes(const TraceSource& source) {
  return parsed_file(source, "nodes", read_google_machines, largest_machine(source.from));
}

Recording google_jobs(const TraceSource& source) {
  Recording recording =
      parsed_file(source, "jobs", read_google_instances, largest_machine(source.from));
  assign_priorities(source, {"priority", google_priority, "at most 1000000000"}, recording);
  return recording;
}

Recording azure_jobs(const TraceSource& source) { return parsed_file(source, "jobs", read_azure); }

Recording sacct_jobs(const TraceSource& source) { return parsed_file(source, "jobs", read_sacct); }

PhillyCard philly_card(const scenario::Trace& from) {
  return {.cpus_milli = from.cpus_per_processor(), .mem_mib = from.mem_per_processor()};
}

std::vector<TraceNode> philly_nodes(const TraceSource& source) {
  return parsed_table(source, "nodes", read_philly_machine_table, philly_card(source.from));
}

Recording philly_jobs(const TraceSource& source) {
  return parsed_file(source, "jobs", read_philly_jobs, philly_card(source.from));
}

}  // namespace

std::string TraceSource::path_of(const std::string& file) const {
  std::filesystem::path path(from.dir());
  if (!building.places.of(from, "dir").overridden()) {
    path = std::filesystem::path(building.findings.sources().file).parent_path() / path;
  }
  return normalized_path(path / file);
}

const std::vector<TraceFormat>& trace_formats() {
  using Trace = scenario::Trace;
  static const std::vector<TraceFormat> kFormats = {
      {.id = Trace::OPENB,
       .name = "openb",
       .files = "nodes, pods or both",
       .fields = {"nodes", "pods", "nodes_divisor"},
       .nodes = openb_nodes,
       .jobs = openb_jobs,
       .priorities = "pods with the column qos"},
      {.id = Trace::SWF,
       .name = "swf",
       .files = "jobs",
       .fields = {"jobs", "cpus_per_processor", "mem_per_processor"},
       .parallel = true,
       .jobs = swf_jobs},
      {.id = Trace::TASKS,
       .name = "tasks",
       .files = "jobs",
       .fields = {"jobs"},
       .jobs = listed_jobs,
       .priorities = "jobs with the column priority"},
      {.id = Trace::BATSIM,
       .name = "batsim",
       .files = "jobs",
       .fields = {"jobs", "cpus_per_processor", "mem_per_processor", "gflops_per_processor"},
       .parallel = true,
       .jobs = batsim_jobs},
      {.id = Trace::GOOGLE,
       .name = "google",
       .files = "nodes, jobs or both",
       .fields = {"nodes", "jobs", "nodes_divisor", "machine_cpus", "machine_mem"},
       .nodes = google_nodes,
       .jobs = google_jobs,
       .priorities = "jobs whose events have a priority"},
      {.id = Trace::AZURE,
       .name = "azure",
       .files = "jobs",
       .fields = {"jobs"},
       .jobs = azure_jobs},
      {.id = Trace::PHILLY,
       .name = "philly",
       .files = "nodes, jobs or both",
       .fields = {"nodes", "jobs", "nodes_divisor", "cpus_per_processor", "mem_per_processor"},
       .parallel = true,
       .nodes = philly_nodes,
       .jobs = philly_jobs},
      {.id = Trace::SACCT,
       .name = "sacct",
       .files = "jobs",
       .fields = {"jobs"},
       .parallel = true,
       .jobs = sacct_jobs},
  };
  return kFormats;
}

const TraceFormat& format_of(const scenario::Trace& trace) {
  const auto& formats = trace_formats();
  const auto found = std::find_if(formats.begin(), formats.end(), [&](const TraceFormat& format) {
    return format.id == trace.format();
  });
  CHECK(found != formats.end());
  return *found;
}

}  // namespace meseta
