#include "planning/questions/recorded_state.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <unordered_map>

#include "engine/resources/text_form.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::planning {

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

// The maximum number of waiting tasks that are stored in ClusterState::pending. Jobs can have
// millions of tasks, so further waiting tasks are only counted.
constexpr std::size_t kPendingTasksMax = 200'000;

// A small hash cache from a job's resource amounts to the index of its shape. It avoids most of the
// slower calls of ClusterState::shape_of().
class RecentShapes {
 public:
  // Returns a reference to the cached shape index of the job. If the value is kNowhere, the shape
  // is not cached, and the caller stores the index through the reference.
  std::uint32_t& of(const TraceJob& job, std::uint32_t framework) {
    if (!job.models.empty() || !job.resources.empty() || !job.rules.empty())
      return other_ = kNowhere;
    const Key key{framework,
                  job.cpus_milli,
                  job.mem_mib,
                  job.disk_mib,
                  job.cards,
                  job.card_milli,
                  job.priority.value_or(kNoPriority)};
    std::uint64_t hash = 0;
    for (const std::int64_t part : key)
      hash = (hash ^ static_cast<std::uint64_t>(part)) * 0x9E3779B97F4A7C15;
    auto& slot = slots_[hash >> (64 - kBits)];
    if (slot.first != key) slot = {key, kNowhere};
    return slot.second;
  }

 private:
  using Key = std::array<std::int64_t, 7>;
  static constexpr unsigned kBits = 11;

  std::vector<std::pair<Key, std::uint32_t>> slots_{1U << kBits, {Key{}, kNowhere}};
  std::uint32_t other_ = kNowhere;
};

// Loads the job `jobs[order[at]]` into the CPU cache ahead of its use. This helps because the jobs
// of one framework are scattered over the trace.
void prefetch_job(const std::vector<TraceJob>& jobs, const std::vector<std::uint32_t>& order,
                  std::size_t at) {
  if (at >= order.size()) return;
  const TraceJob& job = jobs[order[at]];
  for (const void* const part : std::initializer_list<const void*>{
           &job.name, &job.cpus_milli, &job.models, &job.agent, &job.rules, &job.resources}) {
    __builtin_prefetch(part);
  }
  __builtin_prefetch(jobs[order[at - 4]].agent.data());
}

void use_replacements(ClusterState& state) {
  const auto is_kept = [](const Resource& one) {
    return !one.name.is(KnownName::Cpus) && !one.name.is(KnownName::Mem) &&
           !one.name.is(KnownName::Disk);
  };
  std::vector<std::uint32_t> replacements(state.shapes.size(), kNowhere);
  for (std::size_t index = 0; index < replacements.size(); ++index) {
    const std::string& text = state.rules(state.shapes[index].kind).replacement;
    if (text.empty()) continue;
    ClusterState::Shape shape = state.shapes[index];
    shape.needs.resources = shape.needs.resources.filter(is_kept) + unwrap(parse_resources(text));
    replacements[index] = state.shape_of(std::move(shape));
  }
  for (ClusterState::Task& task : state.tasks) {
    if (replacements[task.shape] != kNowhere)
      task.runs_as = std::exchange(task.shape, replacements[task.shape]);
  }
}

void add_shapes_for_new_agents(ClusterState& state) {
  for (std::uint32_t kind = 1; kind <= state.scenario.rules.size(); ++kind) {
    const placement::Rules& rules = state.rules(kind);
    if (!rules.every_agent || rules.replacement.empty()) continue;
    state.shape_of({.needs = {.resources = unwrap(parse_resources(rules.replacement))},
                    .tenant = state.tenant_of(nullptr, "*"),
                    .kind = kind});
  }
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
  const KindNames kinds(scenario);
  std::vector<ClusterState::Shape> later;
  RecentShapes recent;
  std::uint32_t next = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    const std::uint32_t framework = std::exchange(next, next + spec.count);
    if (!spec.trace || spec.count == 0) continue;
    const std::uint32_t tenant = state.tenant_of(&spec, spec.role);
    const std::vector<TraceJob>& jobs = scenario.traces[spec.trace->trace].jobs;
    state.tasks.reserve(jobs.size());
    std::size_t ahead = 8;
    for (const std::uint32_t index : spec.trace->jobs) {
      prefetch_job(jobs, spec.trace->jobs, ahead++);
      const TraceJob& job = jobs[index];
      const auto agent = by_name.find(job.agent);
      const bool waits = agent == by_name.end();
      if (waits && job.submit != Duration{}) continue;
      if (waits) state.waiting += job.tasks;
      if (waits && state.pending.size() + job.tasks > kPendingTasksMax) continue;
      const auto make = [&] {
        ClusterState::Shape job_shape = shape_of_job(job, tenant);
        job_shape.kind = kinds.kind(spec, job.rules);
        state.set_priority(job_shape, &spec, job.priority);
        return job_shape;
      };
      // The shapes of waiting tasks are collected in `later` and get their indices at the end, so
      // that waiting tasks do not affect the order of the running tasks' shapes.
      auto shape = static_cast<std::uint32_t>(later.size());
      if (waits) {
        later.push_back(make());
      } else {
        std::uint32_t& known = recent.of(job, framework);
        if (known == kNowhere) known = state.shape_of(make());
        shape = known;
      }
      std::vector<ClusterState::Task>& tasks = waits ? state.pending : state.tasks;
      for (std::uint32_t i = 0; i < job.tasks; ++i) {
        tasks.push_back({.name = job.tasks == 1 ? job.name : job.name + '.' + std::to_string(i),
                         .framework = framework,
                         .shape = shape,
                         .agent = waits ? kNowhere : agent->second});
        if (!waits) state.allocate(tasks.back());
      }
    }
  }
  use_replacements(state);
  state.form_groups();
  for (ClusterState::Task& task : state.pending) task.shape = state.shape_of(later[task.shape]);
  add_shapes_for_new_agents(state);
  return state;
}

std::vector<std::string> unrecorded_frameworks(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    if (!spec.trace && spec.count > 0) names.push_back(spec.name);
  }
  return names;
}

}  // namespace meseta::planning
