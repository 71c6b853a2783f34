// This file warns about traces that do not match the rest of their scenario.
#include <algorithm>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/builders.hpp"
#include "model/traces/job_links.hpp"

namespace meseta {

namespace {

void warn_of_processors(const LoadedTrace& trace, const Scenario& built, const Building& building) {
  const std::int64_t each = trace.source->cpus_per_processor();
  if (trace.processors <= 0 || each <= 0) return;
  std::int64_t present = 0;
  for (const AgentClass& agents : built.cluster) {
    present +=
        parse_resources(agents.resources).value_or(Resources()).cpus().milli / each * agents.count;
    if (present >= trace.processors) return;
  }
  const auto wider = std::count_if(trace.spec.jobs.begin(), trace.spec.jobs.end(),
                                   [&](const TraceJob& job) { return job.tasks > present; });
  if (wider == 0) return;
  building.findings.warn(
      building.places.of(*trace.source, "jobs"),
      "the log's MaxProcs is " + std::to_string(trace.processors) + ", but the cluster has " +
          std::to_string(present) +
          " processors; number of jobs that need more processors: " + std::to_string(wider));
}

void warn_of_unselected(const LoadedTrace& trace, std::size_t index, const Scenario& built,
                        const Building& building) {
  const std::vector<TraceJob>& jobs = trace.spec.jobs;
  if (!has_links(jobs)) return;
  std::vector<bool> selected(jobs.size());
  for (const FrameworkSpec& framework : built.frameworks) {
    if (!framework.trace || framework.trace->trace != index) continue;
    for (const std::uint32_t job : framework.trace->jobs) selected[job] = true;
  }
  std::uint64_t count = 0;
  std::string example;
  for (std::size_t job = 0; job < jobs.size(); ++job) {
    for (const std::uint32_t other : jobs[job].after) {
      if (!selected[job] || selected[other]) continue;
      if (count++ == 0)
        example = quote_input(jobs[job].name) + " on " + quote_input(jobs[other].name);
    }
  }
  if (count == 0) return;
  building.findings.warn(building.places.of(*trace.source, "jobs"),
                         "dependencies on jobs that no framework selects are ignored: " +
                             std::to_string(count) + ", such as " + example);
}

}  // namespace

void warn_of_traces(const std::vector<LoadedTrace>& traces, const Scenario& built,
                    const Building& building) {
  if (building.findings.any()) return;
  for (std::size_t i = 0; i < traces.size() && traces[i].stages_of == nullptr; ++i) {
    warn_of_processors(traces[i], built, building);
    warn_of_unselected(traces[i], i, built, building);
  }
}

}  // namespace meseta
