#include "cli/trace/trace.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "model/components/trace_jobs.hpp"
#include "model/reader/reader.hpp"
#include "model/traces/job_links.hpp"
#include "planning/run/workload_figures.hpp"
#include "text/json_writer.hpp"
#include "text/table.hpp"

namespace meseta::cli {

namespace {

struct TraceDescription {
  std::string name;
  std::vector<planning::WorkloadFigure> recorded;
  // The figures of the randomly generated jobs. Empty if a run submits the recorded jobs.
  std::vector<planning::WorkloadFigure> drawn;
  std::vector<planning::WorkloadFigure> distances;
};

// Computes the figures of the trace at `index`. They cover the jobs that frameworks select, or all
// jobs if no framework uses the trace.
TraceDescription describe_trace(const Scenario& scenario, std::uint32_t index) {
  const TraceSpec& trace = scenario.traces[index];
  std::vector<TraceLoad> loads;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (framework.trace && framework.trace->trace == index) loads.push_back(*framework.trace);
  }
  if (loads.empty()) {
    loads.push_back({.trace = index});
    for (std::uint32_t job = 0; job < trace.jobs.size(); ++job) loads[0].jobs.push_back(job);
  }
  // If the jobs are stages with random task durations, there are no recorded jobs to compare with.
  const bool staged = !loads[0].durations.empty();
  std::vector<TraceJobs> owners;
  std::vector<const TraceJob*> recorded;
  std::vector<const TraceJob*> drawn;
  for (const TraceLoad& load : loads) {
    const TraceJobs& generated =
        owners.emplace_back(trace_jobs(scenario, load, Choices(scenario.seed)));
    for (const std::uint32_t job : load.jobs)
      recorded.push_back(&(staged ? generated.jobs[job] : trace.jobs[job]));
    for (const std::uint32_t job : generated.which) drawn.push_back(&generated.jobs[job]);
  }
  const auto earlier = [](const TraceJob* a, const TraceJob* b) { return a->submit < b->submit; };
  std::stable_sort(recorded.begin(), recorded.end(), earlier);
  std::stable_sort(drawn.begin(), drawn.end(), earlier);
  const Duration start = trace.jobs.empty() ? Duration{} : trace.jobs[0].submit;
  TraceDescription description{.name = trace.name,
                               .recorded = planning::workload_figures(recorded, start)};
  if (owners[0].drawn && !staged) {
    description.drawn = planning::workload_figures(drawn, start);
    description.distances = planning::workload_distances(recorded, drawn);
  }
  return description;
}

// Formats the number with about three significant digits, but never drops a digit before the
// decimal point.
std::string three_digits(double number) {
  const double size = std::abs(number);
  const int decimals = size >= 100 || size == std::floor(size) ? 0
                       : size >= 10                            ? 1
                       : size >= 1                             ? 2
                                                               : 3;
  std::array<char, 64> text{};
  std::snprintf(text.data(), text.size(), "%.*f", decimals, number);
  return text.data();
}

std::string workload_figure_text(const planning::WorkloadFigure& figure) {
  if (!figure.value) return "-";
  const double value = *figure.value;
  if (figure.unit == planning::WorkloadFigure::Unit::Number) return three_digits(value);
  if (figure.unit == planning::WorkloadFigure::Unit::Fraction)
    return three_digits(value * 100) + " %";
  if (value >= 2 * 86'400) return three_digits(value / 86'400) + " d";
  if (value >= 2 * 3600) return three_digits(value / 3600) + " h";
  return value >= 120 ? three_digits(value / 60) + " min" : three_digits(value) + " s";
}

std::string description_text(const TraceDescription& trace, std::uint64_t seed) {
  std::vector<std::vector<std::string>> rows{{"trace " + trace.name, "recorded"}};
  if (!trace.drawn.empty()) rows[0].push_back("seed " + std::to_string(seed));
  for (std::size_t i = 0; i < trace.recorded.size(); ++i) {
    const planning::WorkloadFigure& figure = trace.recorded[i];
    if (!figure.value && (trace.drawn.empty() || !trace.drawn[i].value)) continue;
    rows.push_back({"  " + figure.label, workload_figure_text(figure)});
    if (!trace.drawn.empty()) rows.back().push_back(workload_figure_text(trace.drawn[i]));
  }
  for (const planning::WorkloadFigure& distance : trace.distances) {
    if (!distance.value) continue;
    rows.push_back(
        {"  distance of " + distance.label + ", 0 to 1", "", workload_figure_text(distance)});
  }
  return table(rows, 1, 0);
}

void write_workload_figures(JsonWriter& json, const char* key,
                            const std::vector<planning::WorkloadFigure>& figures) {
  if (figures.empty()) return json.key(key).null();
  json.key(key).open_object();
  for (const planning::WorkloadFigure& figure : figures) {
    std::array<char, 64> text{};
    std::snprintf(text.data(), text.size(), "%.10g", figure.value.value_or(0));
    json.key(figure.key).raw(figure.value ? text.data() : "null");
  }
  json.close();
}

std::string descriptions_json(const std::vector<TraceDescription>& traces, std::uint64_t seed) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  json.key("seed").number(seed);
  json.key("traces").open_array();
  for (const TraceDescription& trace : traces) {
    json.open_object();
    json.key("name").text(trace.name);
    write_workload_figures(json, "recorded", trace.recorded);
    write_workload_figures(json, "drawn", trace.drawn);
    write_workload_figures(json, "distances", trace.distances);
    json.close();
  }
  json.close();
  json.close();
  return text.ends_with('\n') ? text : text + "\n";
}

int describe_traces(const Flags& flags) {
  const auto seed = parse_number("--seed", flags.get("seed").value_or("0"));
  if (!seed) return bad_input(seed.error().message);
  auto file = read_scenario_file(flags.argument(), flags.all("set"));
  if (!file) return bad_input(file.error().message);
  for (const std::string& warning : file->warnings) complain("warning: " + warning);
  Scenario& scenario = file->scenario;
  if (scenario.traces.empty()) {
    return bad_input(flags.argument() + ": the scenario has no traces; expected at least one");
  }
  if (flags.has("seed")) scenario.seed = *seed;
  std::vector<TraceDescription> traces;
  traces.reserve(scenario.traces.size());
  for (std::uint32_t i = 0; i < scenario.traces.size(); ++i) {
    traces.push_back(describe_trace(scenario, i));
    if (!has_links(scenario.traces[i].jobs)) continue;
    complain("warning: trace '" + scenario.traces[i].name +
             "': these figures ignore dependencies between jobs; a run shows the critical path");
  }
  if (flags.has("json")) return print_out(descriptions_json(traces, scenario.seed), Met);
  std::string text;
  for (const TraceDescription& trace : traces) {
    text += (text.empty() ? "" : "\n") + description_text(trace, scenario.seed);
  }
  return print_out(text, Met);
}

}  // namespace

Command trace_command() {
  static const CommandLine kLine = with_authorizer_flag(
      {.command = "trace",
       .argument = "SCENARIO",
       .summary = "Describe the jobs in a scenario's traces.",
       .about = "If a trace is scaled, shuffled or used as a model, the jobs generated with one "
                "seed are compared with the recorded jobs. Nothing is simulated.",
       .flags = {{.name = "seed",
                  .value = "N",
                  .help = "Seed for generating the jobs.",
                  .standard = "the scenario's"},
                 {.name = "set",
                  .value = "PATH=VALUE",
                  .help = "Override a value in the scenario, such as traces.use=model.",
                  .repeatable = true},
                 {.name = "json", .help = "Print the figures as one JSON object."}}});
  return {Purpose::Simulate, &kLine, describe_traces};
}

}  // namespace meseta::cli
