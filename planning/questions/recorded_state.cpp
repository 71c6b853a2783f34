#include "planning/questions/recorded_state.hpp"

#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "engine/demand/copy.hpp"

namespace meseta::cli::planning {

namespace {

ClusterState::Shape shape_of_job(const TraceJob& job, std::uint32_t tenant) {
  ClusterState::Shape shape{.needs = {.cards = job.cards}, .tenant = tenant};
  Resources& needs = shape.needs.resources;
  needs.add(Resource::of(KnownName::Cpus, {job.cpus_milli}));
  needs.add(Resource::of(KnownName::Mem, Quantity::whole(job.mem_mib)));
  needs.add(Resource::of(KnownName::Disk, Quantity::whole(job.disk_mib)));
  needs.add(Resource::of(KnownName::Gpus, {std::int64_t{job.cards} * job.card_milli}));
  if (job.cards > 0) shape.models = job.models;
  return shape;
}

// A record does not say which cards or reservations a task has, so it takes them as a new one does.
void settle_recorded(ClusterState& state, ClusterState::Task task) {
  const ClusterState::Shape& shape = state.shapes[task.shape];
  Resources& free = state.agents[task.agent].free;
  const Resources usable = usable_by(free, state.tenants[shape.tenant].role);
  if (auto copy = copy_of(shape.needs, usable, 0)) {
    task.held = *std::move(copy);
    free -= task.held;
  } else {
    ++state.overcommitted;
    task.held = shape.needs.resources;
    const Resources some = usable.shrink_to(task.held.scalars());
    free.subtract_saturating(some - some.non_scalars());
  }
  state.tasks.push_back(std::move(task));
}

}  // namespace

bool has_recorded_state(const Scenario& scenario) {
  const auto names_agents = [](const TraceSpec& trace) {
    return std::any_of(trace.jobs.begin(), trace.jobs.end(),
                       [](const TraceJob& job) { return !job.agent.empty(); });
  };
  const auto is_drawn = [](const TraceSpec& trace) {
    return trace.scale_milli || trace.use == TraceSpec::Use::Model;
  };
  return framework_count(scenario) == 0 ||
         (std::any_of(scenario.traces.begin(), scenario.traces.end(), names_agents) &&
          std::none_of(scenario.traces.begin(), scenario.traces.end(), is_drawn));
}

ClusterState recorded_state(const Scenario& scenario) {
  ClusterState state(scenario);
  std::unordered_map<std::string_view, std::uint32_t> by_name;
  for (std::uint32_t i = 0; i < state.agents.size(); ++i) by_name.emplace(state.agents[i].name, i);
  std::uint32_t next = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    const std::uint32_t framework = std::exchange(next, next + spec.count);
    if (!spec.trace || spec.count == 0) continue;
    const std::uint32_t tenant = state.tenant_of(&spec, spec.role);
    for (const std::uint32_t index : spec.trace->jobs) {
      const TraceJob& job = scenario.traces[spec.trace->trace].jobs[index];
      const auto agent = by_name.find(job.agent);
      if (agent == by_name.end()) {
        if (job.submit == Duration{}) state.waiting += job.tasks;
        continue;
      }
      const std::uint32_t shape = state.shape_of(shape_of_job(job, tenant));
      for (std::uint32_t i = 0; i < job.tasks; ++i) {
        settle_recorded(state,
                        {.name = job.tasks == 1 ? job.name : job.name + '.' + std::to_string(i),
                         .framework = framework,
                         .shape = shape,
                         .agent = agent->second});
      }
    }
  }
  return state;
}

std::vector<std::string> unrecorded_frameworks(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    if (!spec.trace && spec.count > 0) names.push_back(spec.name);
  }
  return names;
}

}  // namespace meseta::cli::planning
