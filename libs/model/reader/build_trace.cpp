// This file selects the jobs of a trace that a framework runs.
#include <algorithm>
#include <iterator>
#include <numeric>
#include <optional>
#include <span>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/trace_formats.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

using JobIndices = std::vector<std::uint32_t>;

// Returns the label of `trace` that is named `field`. If there is no such label, reports an error
// and returns null.
const TraceLabel* label_of(const scenario::TracePart::Select& from, const std::string& field,
                           const LoadedTrace& trace, const Building& building) {
  std::string fields;
  for (const TraceLabel& label : trace.labels) {
    if (label.field == field) return &label;
    fields += (fields.empty() ? "" : ", ") + label.field;
  }
  building.refuse(
      from, field,
      fields.empty()
          ? "the trace has no jobs to select from; expected a file in the trace's key 'jobs'"
          : field + " does not apply to format " + format_of(*trace.source).name + "; expected " +
                fields);
  return nullptr;
}

// Returns the indices of the jobs whose `label` has this `value`. If `among` is set, only jobs in
// `among` are returned.
JobIndices jobs_with(const TraceLabel& label, const std::string& value,
                     const std::optional<JobIndices>& among) {
  const auto found = label.jobs.find(value);
  if (found == label.jobs.end()) return {};
  if (!among) return found->second;
  JobIndices both;
  std::set_intersection(among->begin(), among->end(), found->second.begin(), found->second.end(),
                        std::back_inserter(both));
  return both;
}

std::string no_match_message(const TraceLabel& label, const std::string& value) {
  if (label.jobs.contains(value)) {
    return " together with the other fields; expected a combination of values that at least one "
           "job has";
  }
  std::vector<std::string> values;
  values.reserve(label.jobs.size());
  for (const auto& [known, jobs] : label.jobs) {
    // Replace control characters, because the values come from a file and are printed to a
    // terminal.
    std::string& shown = values.emplace_back(known);
    std::replace_if(shown.begin(), shown.end(), is_blank_or_control, ' ');
  }
  return known_names(
      value, values,
      label.field == "qos" ? "a list of pods with this column" : "jobs that have this field");
}

// Returns the indices of the jobs that match all fields of `select`. It is an error if no job
// matches, because a value is then probably misspelled.
JobIndices selected_jobs(const scenario::TracePart::Select& from, const LoadedTrace& trace,
                         const Building& building) {
  std::vector<const google::protobuf::FieldDescriptor*> given;
  const auto& reflection = *scenario::TracePart::Select::GetReflection();
  reflection.ListFields(from, &given);
  std::optional<JobIndices> jobs;
  for (const auto* const field : given) {
    const TraceLabel* const label = label_of(from, std::string(field->name()), trace, building);
    if (label == nullptr) return {};
    const std::string value = reflection.GetString(from, field);
    jobs = jobs_with(*label, value, jobs);
    if (!jobs->empty()) continue;
    building.refuse(from, label->field,
                    label->field + " " + quote_input(value) + " selects no job" +
                        no_match_message(*label, value));
    return {};
  }
  if (jobs) return *std::move(jobs);
  JobIndices all(trace.spec.jobs.size());
  std::iota(all.begin(), all.end(), 0);
  return all;
}

}  // namespace

TraceLoad build_trace_load(const scenario::TracePart& from, const std::vector<LoadedTrace>& all,
                           const Building& building) {
  TraceLoad load;
  const auto is_stages = [](const LoadedTrace& trace) { return trace.stages_of != nullptr; };
  const std::span traces(all.begin(), std::find_if(all.begin(), all.end(), is_stages));
  const auto found = std::find_if(traces.begin(), traces.end(), [&](const LoadedTrace& trace) {
    return from.trace().empty() ? traces.size() == 1 : trace.spec.name == from.trace();
  });
  if (found == traces.end()) {
    std::vector<std::string> names;
    names.reserve(traces.size());
    for (const LoadedTrace& trace : traces) names.push_back(trace.spec.name);
    const std::string what =
        !from.trace().empty() ? "there is no trace " + quote_input(from.trace())
        : traces.empty()      ? "the scenario has no traces"
                              : "the scenario has several traces, and none is named";
    building.refuse(from, "trace",
                    what + known_names(from.trace(), names, "a trace defined in 'traces'"));
    return load;
  }
  load.trace = static_cast<std::uint32_t>(found - traces.begin());
  load.jobs = selected_jobs(from.select(), *found, building);
  return load;
}

}  // namespace meseta
