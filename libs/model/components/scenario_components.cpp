#include "model/components/scenario_components.hpp"

#include <map>
#include <string_view>
#include <utility>

#include "engine/base/check.hpp"
#include "model/components/route_news.hpp"
#include "model/components/simulated_services.hpp"
#include "model/components/trace_jobs.hpp"
#include "model/components/unwrap.hpp"
#include "model/components/volume_use.hpp"
#include "model/scenario/leadership.hpp"
#include "model/workload/job_chains.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/placement_ledger.hpp"
#include "modules/loader/modules.hpp"
#include "services/data/volume_guard.hpp"
#include "services/policy.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

namespace {

constexpr std::size_t kViolationsMax = 100;

// The component that a framework's process runs: a scheduler driver together with its policy.
struct Scheduler : Component {
  Scheduler(Driver::Options options, std::shared_ptr<SchedulerPolicy> wrapped_policy,
            std::shared_ptr<PolicyCount> policy_count,
            std::shared_ptr<InvariantWatch> invariant_watch)
      : policy(std::move(wrapped_policy)),
        count(std::move(policy_count)),
        watch(std::move(invariant_watch)),
        driver(std::move(options), *policy) {}

  void handle(const Event& event, Time now, Outbox& out) override {
    driver.handle(event, now, out);
    if (count) count->handled(event, now, out.wants());
    if (watch) watch->look();
  }
  void prefetch(const Event& event, int step) const override { driver.prefetch(event, step); }

  std::shared_ptr<SchedulerPolicy> policy;
  // Counts the policy's tasks. Null if the policy counts its own tasks.
  std::shared_ptr<PolicyCount> count;
  // Checks the policy's invariants. Null unless the policy is a custom policy with invariants.
  std::shared_ptr<InvariantWatch> watch;
  Driver driver;
};

// The component for the framework that runs services. In addition to what a Scheduler does, it
// delivers agents' answers about data to the policy, and reports routes and successful
// subscriptions to the host, which decides how the framework subscribes.
struct ServicesProcess final : Scheduler {
  ServicesProcess(Driver::Options options, std::shared_ptr<SchedulerPolicy> wrapped_policy,
                  std::shared_ptr<PolicyCount> policy_count,
                  std::shared_ptr<InvariantWatch> invariant_watch,
                  services::ServicesPolicy& its_services)
      : Scheduler(std::move(options), std::move(wrapped_policy), std::move(policy_count),
                  std::move(invariant_watch)),
        services_policy(its_services),
        host(static_cast<SimulatedServices&>(its_services.host())) {}

  void handle(const Event& event, Time now, Outbox& out) override {
    if (event.body.is<MessageToFramework>() &&
        event.as<MessageToFramework>().executor.view() == SimulatedServices::kDataAnswer) {
      const auto answer = services::from_data_bytes<services::DataAnswer>(
          event.as<MessageToFramework>().data.view());
      return answer ? services_policy.on_answer(*answer) : void();
    }
    const bool was_subscribed = driver.subscribed();
    if (event.body.is<Alarm>() &&
        event.as<Alarm>().kind == static_cast<std::uint32_t>(Driver::AlarmKind::Policy))
      host.on_route_update(event.as<Alarm>().owner);
    Scheduler::handle(event, now, out);
    if (driver.subscribed() && !was_subscribed) host.note_subscribed(driver.id());
  }

  services::ServicesPolicy& services_policy;
  SimulatedServices& host;
};

// TraceReplay gives 0.001 MB of memory to each task that requests no resources. This function adds
// the same amount to the agent on which the trace recorded the task, so that the task does not
// displace another task from a full agent.
void add_room_for_empty_tasks(const Scenario& scenario, std::vector<Ref<AgentInfo>>& agents,
                              Quantities& total) {
  if (scenario.rules.empty()) return;
  std::map<std::string_view, std::int64_t> tasks;
  for (const TraceSpec& trace : scenario.traces) {
    for (const TraceJob& job : trace.jobs) {
      if (job.cpus_milli == 0 && job.mem_mib == 0 && job.disk_mib == 0 && job.cards == 0 &&
          job.resources.empty() && !job.rules.empty()) {
        tasks[job.agent] += job.tasks;
      }
    }
  }
  for (Ref<AgentInfo>& agent : agents) {
    const auto found = tasks.find(agent->hostname.view());
    if (found == tasks.end() || found->second > kQuantityMax.milli - agent->resources.mem().milli)
      continue;
    const Resources more(Resource::of(KnownName::Mem, Quantity{found->second}));
    AgentInfo info = *agent;
    info.resources += more;
    total += more.scalars();
    agent = make_ref(std::move(info));
  }
}

}  // namespace

MasterOptions master_options(const PolicySpec& policy) {
  MasterOptions options;
  options.allocator.policy = Text(policy.allocator);
  options.allocator.policy_maker = process_modules().policy_maker(policy.allocator);
  options.allocator.interval = policy.allocation_interval;
  options.allocator.batch = policy.allocation_batch;
  options.allocator.smallest_offers =
      unwrap(parse_smallest_offers(policy.min_allocatable_resources));
  options.allocator.max_offer = unwrap(parse_max_offer(policy.max_offer));
  options.allocator.quotas = policy.quotas;
  options.allocator.teams = policy.teams;
  options.allocator.weights = policy.weights;
  for (const std::string& name : policy.fair_sharing_excluded_resource_names) {
    options.allocator.excluded_names.emplace_back(name);
  }
  options.allocator.filter_gpu_resources = policy.filter_gpu_resources;
  options.allocator.region = AgentFacts::of({}, policy.domain, {}).region.value_or(Text());
  if (policy.whitelist) {
    options.allocator.whitelist.emplace();
    for (const std::string& name : *policy.whitelist) {
      options.allocator.whitelist->emplace_back(name);
    }
  }
  options.offer_timeout = policy.offer_timeout;
  options.agent_ping_interval = policy.agent_ping_timeout;
  options.agent_pings_missed_max = policy.max_agent_ping_timeouts;
  options.agent_reregister_timeout = policy.agent_reregister_timeout;
  options.rate_limits = policy.rate_limits;
  options.acls = policy.acls;
  options.authorization_policy = process_modules().authorizer();
  options.recovery_agent_removals_per_million = policy.recovery_agent_removals_per_million;
  options.agent_removal_interval = policy.agent_removal_interval;
  options.preemption = policy.preemption;
  options.text_matchers = std::make_shared<Re2Matchers>();
  return options;
}

ScenarioComponents::ScenarioComponents(const Scenario& scenario, std::uint64_t seed, Census& census)
    : scenario_(scenario),
      choices_(seed),
      census_(census),
      classes_(agent_classes(scenario)),
      master_options_(master_options(scenario.policy)) {
  master_options_.allocator.seed = seed;
  if (has_leader_failover(scenario)) master_options_.handover_grace = kSimulatedSessionTimeout;
  // Completed tasks are kept only for the master's HTTP pages, and a simulation with `detail:
  // placement` serves no pages.
  if (scenario.detail == Scenario::Detail::Placement) {
    master_options_.completed_tasks_per_framework_max = 0;
    master_options_.allotments = true;
  }
  for (const AgentClass& agent_class : scenario.cluster) add_agents(agent_class);
  add_room_for_empty_tasks(scenario, agents_, total_);
  for (const FrameworkSpec& framework : scenario.frameworks) add_frameworks(framework);
  chains_ = chain_jobs(scenario, choices_, census);
  fronts_.resize(frameworks_.size());
  policies_.resize(frameworks_.size());
  counts_.resize(frameworks_.size());
  watches_.resize(frameworks_.size());
}

std::vector<std::uint32_t> ScenarioComponents::take_frameworks_to_wake() {
  return chains_->take_frameworks_to_wake();
}

void ScenarioComponents::add_agents(const AgentClass& agent_class) {
  AgentInfo info = agent_info(agent_class);
  if (const PlacementLedger* const rules = classes_.rules();
      rules != nullptr && agent_class.count > 0) {
    const std::uint32_t of = rules->class_of(static_cast<std::uint32_t>(agents_.size()));
    info.attributes.list.insert(info.attributes.list.begin(), PlacementLedger::class_attribute(of));
  }
  const Quantities each = info.resources.scalars();
  for (std::uint32_t member = 0; member < agent_class.count; ++member) {
    info.hostname = Text(agent_name(agent_class, member));
    agents_.push_back(make_ref(info));
    total_ += each;
  }
}

void ScenarioComponents::add_frameworks(const FrameworkSpec& spec) {
  FrameworkInfo info;
  info.user = Text(spec.user);
  info.principal = Text(spec.principal);
  info.roles = {Text(spec.role)};
  info.capabilities = spec.capabilities;
  if (spec.runs_services()) {
    info = *SimulatedServices(spec.changes).subscription_info(info, {});
    constexpr Duration kDrainDelay = minutes(5);  // The default of a real master.
    if (!spec.changes.front().stack.space.empty()) info.drain_delay = kDrainDelay;
  }
  info.failover_timeout = spec.failover_timeout;
  info.checkpoint = spec.checkpoint;
  info.partition_aware = spec.partition_aware;
  info.priority = spec.priority;
  if (!spec.offer_constraints.empty()) {
    info.constraints.roles = {{Text(spec.role), spec.offer_constraints}};
  }
  if (!spec.min_allocatable_resources.empty()) {
    info.smallest_offers = {
        {Text(spec.role), unwrap(parse_smallest_offers(spec.min_allocatable_resources))}};
  }
  for (std::uint32_t member = 0; member < spec.count; ++member) {
    info.name = Text(framework_name(spec, member));
    frameworks_.push_back({&spec, make_ref(info)});
  }
}

void ScenarioComponents::watch_custom_policy(std::uint32_t index) {
  const SchedulerPolicy* const policy = policies_[index].get();
  if (dynamic_cast<const LoadFollower*>(policy) == nullptr) {
    counts_[index] = std::make_shared<PolicyCount>(index, census_);
  }
  const auto* const invariants = dynamic_cast<const Invariants*>(policy);
  if (invariants == nullptr) return;
  const auto report = [this, index](const std::string& what) {
    const std::string text = "policy: framework " + framework(index)->name.str() + ": " + what;
    if (on_violation_) return on_violation_(index, text);
    if (violations_.size() < kViolationsMax) violations_.push_back(text);
  };
  watches_[index] = std::make_shared<InvariantWatch>(*invariants, report);
}

std::uint32_t ScenarioComponents::count(Boot::Role role) const {
  switch (role) {
    case Boot::Role::Master:
      return scenario_.policy.masters;
    case Boot::Role::Agent:
      return static_cast<std::uint32_t>(agents_.size());
    case Boot::Role::Scheduler:
      return static_cast<std::uint32_t>(frameworks_.size());
  }
  return 0;
}

std::optional<std::uint32_t> ScenarioComponents::services_index() const {
  if (frameworks_.empty() || !frameworks_.back().spec->runs_services()) return std::nullopt;
  return count(Boot::Role::Scheduler) - 1;
}

const services::State* ScenarioComponents::services() const {
  if (!services_index() || !policies_.back()) return nullptr;
  return &static_cast<const services::ServicesPolicy&>(*policies_.back()).state();
}

std::unique_ptr<Component> ScenarioComponents::make(const Boot& boot) {
  if (boot.index >= count(boot.role)) return nullptr;
  return create(boot.role, boot.index).component;
}

ProcessComponent ScenarioComponents::create(Boot::Role role, std::uint32_t index) {
  CHECK(index < count(role));
  ProcessComponent process;
  switch (role) {
    case Boot::Role::Master: {
      auto master = std::make_unique<Master>(master_options_);
      process.master = master.get();
      process.component = std::move(master);
      break;
    }
    case Boot::Role::Agent: {
      auto agent = std::make_unique<Agent>(
          Agent::Options{.info = agents_[index],
                         .keeps_volumes = keeps_volumes(scenario_),
                         .reports_times = master_options_.preemption.enabled});
      process.agent = agent.get();
      process.component = std::move(agent);
      break;
    }
    case Boot::Role::Scheduler: {
      const auto& [spec, info] = frameworks_[index];
      std::shared_ptr<SchedulerPolicy>& policy = policies_[index];
      if (!policy) {
        policy = make_policy(scenario_, *spec, index, choices_, classes_, census_);
        fronts_[index] = wrap_policy(index, policy);
        if (!spec->policy.empty()) watch_custom_policy(index);
      }
      Driver::Options options{
          .info = info,
          .reconciliation_interval = reconciles_ ? spec->reconciliation_interval : Duration{}};
      std::unique_ptr<Scheduler> scheduler;
      if (spec->runs_services()) {
        auto& runs = static_cast<services::ServicesPolicy&>(*policy);
        auto& host = static_cast<SimulatedServices&>(runs.host());
        options.info = host.subscription_info(*info, runs.state());
        if (simulates_routes(scenario_)) host.track_routes();
        scheduler = std::make_unique<ServicesProcess>(std::move(options), fronts_[index],
                                                      counts_[index], watches_[index], runs);
      } else {
        scheduler = std::make_unique<Scheduler>(std::move(options), fronts_[index], counts_[index],
                                                watches_[index]);
      }
      process.driver = &scheduler->driver;
      process.component = std::move(scheduler);
      break;
    }
  }
  return process;
}

}  // namespace meseta
