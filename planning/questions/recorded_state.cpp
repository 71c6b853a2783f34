#include "planning/questions/recorded_state.hpp"

#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "engine/resources/text_form.hpp"
#include "model/components/scenario_board.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::cli::planning {

namespace {

ClusterState::Shape shape_of_job(const TraceJob& job, std::uint32_t tenant) {
  ClusterState::Shape shape{.needs = {.cards = job.cards}, .tenant = tenant};
  Resources& needs = shape.needs.resources;
  needs.add(Resource::of(KnownName::Cpus, {job.cpus_milli}));
  needs.add(Resource::of(KnownName::Mem, Quantity::whole(job.mem_mib)));
  needs.add(Resource::of(KnownName::Disk, Quantity::whole(job.disk_mib)));
  needs.add(Resource::of(KnownName::Gpus, {std::int64_t{job.cards} * job.card_milli}));
  if (!job.resources.empty()) needs += unwrap(parse_resources(job.resources));
  if (job.cards > 0) shape.models = job.models;
  return shape;
}

// Jobs can have millions of tasks. Those beyond this number are only counted.
constexpr std::size_t kPendingTasksMax = 200'000;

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
  const KindNames kinds(scenario);
  std::vector<ClusterState::Shape> later;
  std::uint32_t next = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    const std::uint32_t framework = std::exchange(next, next + spec.count);
    if (!spec.trace || spec.count == 0) continue;
    const std::uint32_t tenant = state.tenant_of(&spec, spec.role);
    for (const std::uint32_t index : spec.trace->jobs) {
      const TraceJob& job = scenario.traces[spec.trace->trace].jobs[index];
      const auto agent = by_name.find(job.agent);
      const bool waits = agent == by_name.end();
      if (waits && job.submit != Duration{}) continue;
      if (waits) state.waiting += job.tasks;
      if (waits && state.pending.size() + job.tasks > kPendingTasksMax) continue;
      ClusterState::Shape made = shape_of_job(job, tenant);
      made.kind = kinds.kind(spec, job.rules);
      state.rank(made, &spec, job.priority);
      // Shapes of running tasks are numbered first, so waiting tasks do not change their order.
      const std::uint32_t shape = waits ? static_cast<std::uint32_t>(later.size()) : state.shape_of(made);
      if (waits) later.push_back(std::move(made));
      std::vector<ClusterState::Task>& tasks = waits ? state.pending : state.tasks;
      for (std::uint32_t i = 0; i < job.tasks; ++i) {
        tasks.push_back({.name = job.tasks == 1 ? job.name : job.name + '.' + std::to_string(i),
                         .framework = framework,
                         .shape = shape,
                         .agent = waits ? kNowhere : agent->second});
        if (!waits) state.seat(tasks.back());
      }
    }
  }
  for (ClusterState::Task& task : state.pending) task.shape = state.shape_of(later[task.shape]);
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
