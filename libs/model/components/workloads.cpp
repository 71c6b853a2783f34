#include "model/components/workloads.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/booked_services.hpp"
#include "model/components/job_terms.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/simulated_services.hpp"
#include "model/components/trace_jobs.hpp"
#include "model/components/unwrap.hpp"
#include "model/scenario/pinned_jobs.hpp"
#include "model/scenario/priorities.hpp"
#include "model/workload/batch.hpp"
#include "model/workload/custom_policies.hpp"
#include "model/workload/job_runner.hpp"
#include "model/workload/placement_ledger.hpp"
#include "model/workload/policy_runner.hpp"
#include "model/workload/runner.hpp"
#include "model/workload/service.hpp"
#include "model/workload/trace_replay.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

namespace {

Demand demand_of(const TaskShape& shape) {
  Demand demand{.resources = unwrap(parse_resources(shape.resources)),
                .cards = shape.cards,
                .card_milli = shape.card_milli,
                .priority = shape.priority,
                .rules = Text(shape.rules)};
  for (const std::string& model : shape.gpu_models) demand.models.emplace_back(model);
  return demand;
}

std::unique_ptr<TraceReplay> make_replay(const Scenario& scenario, const TraceLoad& load,
                                         const Choices& choices, JobBook& book,
                                         AgentClasses& classes) {
  TraceJobs from = trace_jobs(scenario, load, choices);
  auto replay =
      std::make_unique<TraceReplay>(from.jobs, std::move(from.which), std::move(from.drawn));
  replay->note_jobs_in(book);
  if (!load.durations.empty()) {
    replay->use_durations([&load, &choices](std::uint32_t stage, std::uint32_t task) {
      return stage_task_duration(load, stage, task, choices);
    });
  }
  replay->unpin(classes.pins().refused);
  return replay;
}

std::unique_ptr<Load> make_load(const Scenario& scenario, const FrameworkSpec& spec,
                                const Choices& choices, std::uint32_t framework,
                                AgentClasses& classes, Census& census) {
  CHECK(spec.service.has_value() + spec.batch.has_value() + spec.trace.has_value() == 1);
  if (spec.service) {
    const ServiceLoad& from = *spec.service;
    return std::make_unique<Service>(Service::Options{.instances = from.instances,
                                                      .demand = demand_of(from.task),
                                                      .start = from.start,
                                                      .lifetime = from.lifetime,
                                                      .restart_delay = from.restart_delay,
                                                      .fail_per_million = from.fail_per_million},
                                     choices, framework);
  }
  if (spec.batch) {
    const BatchLoad& from = *spec.batch;
    return std::make_unique<Batch>(Batch::Options{.tasks = from.tasks,
                                                  .demand = demand_of(from.task),
                                                  .start = from.start,
                                                  .arrivals = from.arrivals,
                                                  .duration = from.duration,
                                                  .fail_per_million = from.fail_per_million,
                                                  .hang_per_million = from.hang_per_million},
                                   choices, framework);
  }
  return make_replay(scenario, *spec.trace, choices, census.jobs(framework), classes);
}

TaskPreemptionSettings task_settings(const PolicySpec& policy, const FrameworkSpec& spec) {
  TaskPreemptionSettings settings{.priorities = priorities_of_role(policy, spec.role),
                                  .grace = spec.grace,
                                  .preemption = policy.preemption.enabled};
  if (spec.priority) settings.priorities.usual = *spec.priority;
  if (spec.away_max > 0) settings.away = make_ref(AwayLimit{Text("tasks"), spec.away_max});
  return settings;
}

Placement placement_of(FrameworkSpec::Placement placement) {
  return placement == FrameworkSpec::Placement::BestFit ? Placement::BestFit : Placement::FirstFit;
}

CustomPolicy custom_policy_of(const FrameworkSpec& spec) {
  if (spec.policy.empty()) return {};
  std::map<std::string, std::string> given;
  for (const PolicyParameter& parameter : spec.parameters) given[parameter.name] = parameter.value;
  Parameters parameters(std::move(given));
  CustomPolicy policy = make_policy_with(spec.policy, parameters);
  CHECK(policy.index() != 0);
  return policy;
}

// Moves the policy out of `policy` if it has the type `Kind`. Returns null otherwise.
template <class Kind>
std::unique_ptr<Kind> take_policy(CustomPolicy& policy) {
  auto* const found = std::get_if<std::unique_ptr<Kind>>(&policy);
  return found == nullptr ? nullptr : std::move(*found);
}

// Creates the scenario's PlacementLedger. Returns null if the scenario has no placement rules and
// no agent labels that services could use.
std::shared_ptr<PlacementLedger> rule_book_of(const Scenario& scenario) {
  const bool labels_matter =
      std::any_of(scenario.frameworks.begin(), scenario.frameworks.end(),
                  [](const FrameworkSpec& one) { return one.runs_services(); }) &&
      std::any_of(scenario.cluster.begin(), scenario.cluster.end(),
                  [](const AgentClass& one) { return !one.terms.labels.empty(); });
  if (!labels_matter && !has_rules(scenario)) return nullptr;
  placement::Layout layout = layout_of(scenario);
  const auto& preemption = scenario.policy.preemption;
  Duration grace;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    add_service_kinds(framework.changes, layout);
    if (preemption.enabled)
      grace = std::max(grace, std::min(framework.grace, preemption.grace_max));
  }
  return std::make_shared<PlacementLedger>(std::move(layout), std::make_shared<Re2Matchers>(),
                                           grace);
}

}  // namespace

AgentInfo agent_info(const AgentClass& agents) {
  AgentInfo info;
  info.resources = unwrap(unwrap(parse_resources(agents.resources)).with_whole_cards());
  info.attributes = unwrap(parse_attributes(agents.attributes));
  info.domain = Text(agents.domain);
  if (!agents.gpu_model.empty()) {
    Attribute model;
    model.name = Text(AgentClasses::kModelAttribute);
    model.text = Text(agents.gpu_model);
    info.attributes.list.push_back(std::move(model));
  }
  return info;
}

AgentClasses agent_classes(const Scenario& scenario) {
  std::vector<AgentClasses::Class> classes;
  for (const AgentClass& agents : scenario.cluster) {
    classes.push_back({Text(agents.name), agents.count, agent_info(agents)});
  }
  AgentClasses result(std::move(classes));
  result.set_rules(rule_book_of(scenario));
  PinnedJobs pinned = pinned_jobs(scenario);
  result.pins() = {.any = pinned.any, .refused = std::move(pinned.refused)};
  return result;
}

std::unique_ptr<SchedulerPolicy> make_policy(const Scenario& scenario, const FrameworkSpec& spec,
                                             std::uint32_t framework, const Choices& choices,
                                             AgentClasses& classes, Census& census) {
  if (spec.runs_services()) {
    const auto& settings = scenario.policy;
    auto policy = std::make_unique<services::ServicesPolicy>(
        services::State(),
        std::make_shared<SimulatedServices>(
            spec.changes, scenario.policy.preemption.enabled,
            services::AgentTimeouts{settings.agent_ping_timeout * settings.max_agent_ping_timeouts,
                                    settings.agent_reregister_timeout}),
        std::make_shared<Re2Matchers>());
    if (classes.rules() != nullptr) policy->set_rules(booked_services(*classes.rules()));
    return policy;
  }
  CustomPolicy custom = custom_policy_of(spec);
  if (auto own = take_policy<SchedulerPolicy>(custom)) return own;
  const Placer::Options placer{
      .placement = placement_of(spec.placement),
      .tasks_per_offer_max = spec.tasks_per_accept_max,
      .rules = classes.rules() == nullptr ? 0 : classes.rules()->kind(Text(spec.rules))};
  const LoadFollower::Options following{.framework = framework,
                                        .refuse = spec.refuse_seconds,
                                        .placer = placer,
                                        .polls_every = spec.polls_every,
                                        .tasks = task_settings(scenario.policy, spec)};
  if (starts_jobs_whole(spec)) {
    return std::make_unique<JobRunner>(
        following, job_terms(scenario, spec),
        make_replay(scenario, *spec.trace, choices, census.jobs(framework), classes),
        take_policy<JobPolicy>(custom), classes, census);
  }
  std::unique_ptr<Load> load = make_load(scenario, spec, choices, framework, classes, census);
  if (auto own = take_policy<TaskPolicy>(custom)) {
    return std::make_unique<PolicyRunner>(following, std::move(load), std::move(own), classes,
                                          census);
  }
  Runner::Options options{.framework = framework,
                          .refuse = spec.refuse_seconds,
                          .suppress_when_idle = spec.suppress_when_idle,
                          .placer = placer,
                          .polls_every = spec.polls_every,
                          .tasks = following.tasks};
  options.role = Text(spec.role);
  if (spec.on_demand) options.on_demand = Text(spec.role);
  return std::make_unique<Runner>(options, std::move(load), classes, census);
}

}  // namespace meseta
