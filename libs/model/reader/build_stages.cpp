// This file converts the `stages` of a framework into a trace that has one job for each stage.
#include <algorithm>
#include <map>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/builders.hpp"
#include "model/scenario/longest_chain.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

// Returns the trace job for one stage. Its duration is only a placeholder, because each run draws
// the real durations from the stage's distribution.
TraceJob job_of_stage(const scenario::Stage& from, const Building& building) {
  TaskShape shape = build_task(from.task(), building);
  TraceJob job{.name = job_name_of(from.name()),
               .tasks = from.tasks(),
               .cards = shape.cards,
               .card_milli = shape.card_milli,
               .models = std::move(shape.gpu_models),
               .duration = build_distribution(from.duration(), building).base,
               .priority = shape.priority,
               .rules = from.task().rules()};
  Resources rest = parse_resources(shape.resources).value_or(Resources());
  if (!rest.non_scalars().empty() || rest != rest.to_unreserved()) {
    building.refuse(
        from.task(), "resources",
        "resources is " + quote_input(shape.resources) +
            "; expected only amounts without a role in a stage, as in 'cpus:2;mem:1024'");
    return job;
  }
  const auto take = [&](KnownName name, std::int64_t unit) {
    const std::int64_t units = rest.scalars().get(name).milli / unit;
    Resources taken;
    if (units > 0) taken.add(Resource::of(name, {units * unit}));
    rest -= taken;
    return units;
  };
  job.cpus_milli = take(KnownName::Cpus, 1);
  job.mem_mib = take(KnownName::Mem, 1000);
  job.disk_mib = take(KnownName::Disk, 1000);
  for (const Resource& other : rest.list())
    job.resources += (job.resources.empty() ? "" : ";") + to_string(other);
  return job;
}

}  // namespace

LoadedTrace load_stages(const scenario::Framework& from, const Building& building) {
  LoadedTrace trace{.spec = {.name = "stages of " + from.name()},
                    .source = &scenario::Trace::default_instance(),
                    .stages_of = &from};
  std::vector<std::string> names;
  std::map<std::string, std::uint32_t> numbers;
  for (const scenario::Stage& stage : from.stages()) {
    if (!numbers.emplace(stage.name(), names.size()).second) {
      building.refuse(
          stage, "name",
          "two stages have the name " + quote_input(stage.name()) + "; expected unique names");
    }
    names.push_back(stage.name());
  }
  for (const scenario::Stage& stage : from.stages()) {
    TraceJob& job = trace.spec.jobs.emplace_back(job_of_stage(stage, building));
    for (const std::string& other : stage.after()) {
      const auto found = numbers.find(other);
      if (found == numbers.end()) {
        building.refuse(stage, "after",
                        "there is no stage " + quote_input(other) +
                            known_names(other, names, "a stage defined in 'stages'"));
        return trace;
      }
      job.after.push_back(found->second);
    }
  }
  if (const auto chain = longest_chain(trace.spec.jobs); !chain)
    building.refuse(from, "stages", chain.error().message);
  return trace;
}

TraceLoad build_stages_load(const scenario::Framework& from, const std::vector<LoadedTrace>& traces,
                            const Building& building) {
  const auto own = std::find_if(traces.begin(), traces.end(),
                                [&](const LoadedTrace& trace) { return trace.stages_of == &from; });
  TraceLoad load{.trace = static_cast<std::uint32_t>(own - traces.begin())};
  for (const scenario::Stage& stage : from.stages()) {
    load.jobs.push_back(static_cast<std::uint32_t>(load.jobs.size()));
    load.durations.push_back(build_distribution(stage.duration(), building));
  }
  return load;
}

}  // namespace meseta
