#include "planning/questions/simulated_state.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "backends/sim/world.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/launch_terms.hpp"
#include "planning/run/crash_report.hpp"
#include "planning/run/simulation.hpp"
#include "services/instance.hpp"

namespace meseta::planning {

namespace {

// RunningTasks tracks the tasks that run on the agents, and the peak of the load. It also keeps the
// tasks that ran at the peak and have ended since, so that the state at the peak can be rebuilt.
class RunningTasks final : public Checker {
 public:
  struct Launch {
    std::uint64_t number = 0;
    std::uint32_t agent = 0;
    FrameworkId framework;
    Text name;
    Text role;
    Ref<Resources> resources;
    std::optional<Priority> priority;
  };

  RunningTasks(const ClusterState& state, const Census& census)
      : census_(census), masters_(state.scenario.policy.masters), live_(state.agents.size()) {
    for (const ClusterState::Host& host : state.agents) total_ += host.total.scalars();
  }

  void launched(const Run& run, Time now) override {
    const std::uint32_t agent = run.place.value - masters_;
    live_[agent].insert_or_assign({run.framework, run.task.name},
                                  Launch{++launches_, agent, run.framework, run.task.name,
                                         run.task.role, run.task.resources, run.task.priority});
    used_ += run.task.resources->scalars();
    const double load = share(KnownName::Cpus) + share(KnownName::Mem) + share(KnownName::Gpus);
    if (load > peak_load_) mark(now, load);
  }

  void gone(const Run& run, Time /*now*/) override {
    used_ -= run.task.resources->scalars();
    auto node = live_[run.place.value - masters_].extract({run.framework, run.task.name});
    if (node && node.mapped().number <= peak_launches_) ended_.push_back(std::move(node.mapped()));
  }

  // Records the current moment as the peak of the load.
  void mark(Time now, double load = 0) {
    peak_load_ = load;
    peak_launches_ = launches_;
    peak_at = now;
    peak_waiting = census_.total().pending;
    ended_.clear();
  }

  // Returns the tasks that were running at the peak, in the order in which they were launched.
  [[nodiscard]] std::vector<Launch> at_peak() const {
    std::vector<Launch> tasks = ended_;
    for (const auto& of_agent : live_) {
      for (const auto& [key, task] : of_agent) {
        if (task.number <= peak_launches_) tasks.push_back(task);
      }
    }
    std::sort(tasks.begin(), tasks.end(),
              [](const Launch& a, const Launch& b) { return a.number < b.number; });
    return tasks;
  }

  Time peak_at;
  std::uint64_t peak_waiting = 0;

 private:
  [[nodiscard]] double share(KnownName name) const {
    return static_cast<double>(used_.get(name).milli) /
           static_cast<double>(std::max<std::int64_t>(total_.get(name).milli, 1));
  }

  const Census& census_;
  std::uint32_t masters_;
  // For each agent, the tasks that are running on it now.
  std::vector<std::map<std::pair<FrameworkId, Text>, Launch>> live_;
  std::vector<Launch> ended_;
  Quantities total_;
  Quantities used_;
  std::uint64_t launches_ = 0;
  std::uint64_t peak_launches_ = 0;
  double peak_load_ = -1;
};

using LaunchOwners = std::map<FrameworkId, std::pair<std::uint32_t, const FrameworkSpec*>>;

// Merges each service instance and its sidecars into one task, because they always move together.
void join_sidecars(std::vector<RunningTasks::Launch>& launches, const LaunchOwners& frameworks) {
  std::map<Text, RunningTasks::Launch*> instances;
  for (RunningTasks::Launch& launch : launches) {
    const auto owner = frameworks.find(launch.framework);
    if (owner == frameworks.end() || !owner->second.second->runs_services()) continue;
    launch.name = services::instance_of(launch.name);
    const auto [first, added] = instances.try_emplace(launch.name, &launch);
    if (added) continue;
    first->second->resources = make_ref<Resources>(*first->second->resources + *launch.resources);
    launch.resources = nullptr;
  }
  std::erase_if(launches, [](const RunningTasks::Launch& launch) { return !launch.resources; });
}

void add_launches(std::vector<RunningTasks::Launch> launches, const World& world,
                  ClusterState& state) {
  LaunchOwners frameworks;
  std::uint32_t index = 0;
  for (const FrameworkSpec& spec : state.scenario.frameworks) {
    for (std::uint32_t i = 0; i < spec.count; ++i, ++index) {
      for (const FrameworkId id : world.framework_ids(index)) frameworks[id] = {index, &spec};
    }
  }
  join_sidecars(launches, frameworks);
  LaunchTerms terms(state);
  std::map<std::pair<const FrameworkSpec*, Text>, std::uint32_t> tenants;
  for (const RunningTasks::Launch& launch : launches) {
    ClusterState::Host& host = state.agents[launch.agent];
    const auto owner = frameworks.find(launch.framework);
    if (!host.up || owner == frameworks.end()) continue;
    const FrameworkSpec* const spec = owner->second.second;
    const auto [tenant, added] = tenants.try_emplace({spec, launch.role});
    if (added) {
      tenant->second = state.tenant_of(spec, launch.role.empty() ? spec->role : launch.role.str());
    }
    const Resources& held = *launch.resources;
    ClusterState::Shape shape{.needs = {.cards = held.cards().count()}, .tenant = tenant->second};
    held.to_unreserved().for_each([&](Resource entry) {
      entry.cards = {};
      if (spec->runs_services()) entry.disk = {};
      if (!entry.name.is(KnownName::Ports) || !spec->runs_services()) {
        shape.needs.resources.add(entry);
      }
    });
    terms.complete(shape, *spec, launch.name, launch.agent);
    state.set_priority(shape, spec, launch.priority);
    if (shape.needs.cards > 0 && held.gpus().milli % shape.needs.cards != 0) shape.needs.cards = 0;
    // A service reserves resources for its persistent data, and the agents in `state` do not show
    // these reservations. So `host.free` may not contain what the task holds.
    const bool foreign = !host.free.contains(held);
    host.overcommitted = host.overcommitted || foreign;
    host.free.subtract_saturating(foreign && spec->runs_services() ? shape.needs.resources : held);
    state.tasks.push_back({.name = launch.name.str(),
                           .framework = owner->second.first,
                           .shape = state.shape_of(std::move(shape)),
                           .agent = launch.agent,
                           .held = held});
  }
}

void mark_faulty_agents(const World& world, ClusterState& state) {
  using enum FaultSpec::Kind;
  const auto is_one_of = [](const FaultSpec& fault, std::initializer_list<FaultSpec::Kind> kinds) {
    return std::find(kinds.begin(), kinds.end(), fault.kind) != kinds.end();
  };
  for (std::uint32_t i = 0; i < state.agents.size(); ++i) {
    state.agents[i].up = world.agent(i) != nullptr;
  }
  for (const FaultSpec& fault : state.scenario.faults) {
    if (state.at < fault.at || (fault.heal && fault.at + *fault.heal <= state.at)) continue;
    const bool down =
        is_one_of(fault, {Pause, CutOff, Deaf, Mute, Split, CutFromPeers, TakeDown, OtherCluster});
    if (!down && !is_one_of(fault, {StrikeFromWhitelist, Deactivate, Drain})) continue;
    for (const std::uint32_t agent : agents_hit_by(state.scenario, fault)) {
      (down ? state.agents[agent].up : state.agents[agent].offered) = false;
    }
  }
}

}  // namespace

Result<ClusterState> simulated_state(const RunPlan& plan, std::uint64_t seed,
                                     std::optional<Duration> at) {
  Scenario scenario = plan.scenario;
  scenario.seed = seed;
  if (!at) scenario.faults.clear();
  ClusterState state(plan.scenario);
  Census census(framework_count(scenario));
  RunningTasks running(state, census);
  World world(scenario, census,
              {.seed = seed, .start = kSimulationStart, .assembled = true, .checker = &running});
  const std::string again =
      plan.again + (at ? "" : " --set 'faults=[]'") + " --seed " + std::to_string(seed);
  const CrashReport crash(again, world.dispatcher());
  world.assemble();
  running.mark(world.start(), -1);
  world.run_until(at ? world.start() + *at : kTimeMax);
  if (const std::vector<std::string> violations = world.violations(); !violations.empty()) {
    return refuse("an invariant was violated: " + violations.front() + "; reproduce it with " +
                  again);
  }
  if (at) running.mark(world.start() + *at);
  state.at = running.peak_at - world.start();
  state.waiting = running.peak_waiting;
  if (at) mark_faulty_agents(world, state);
  add_launches(running.at_peak(), world, state);
  state.form_groups();
  return state;
}

}  // namespace meseta::planning
