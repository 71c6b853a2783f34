#include "planning/questions/cluster_state.hpp"

#include <algorithm>
#include <set>

#include "engine/constraints/constraint_filter.hpp"
#include "engine/demand/copy.hpp"
#include "engine/resources/role.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"
#include "model/components/workloads.hpp"
#include "model/scenario/priorities.hpp"
#include "services/instance.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::planning {

namespace {

std::string spare_name(const AgentClass& agents, std::uint32_t number) {
  return agents.name + "+" + std::to_string(number);
}

std::string guaranteed_role(const PolicySpec& policy, const std::string& role) {
  std::string nearest;
  for (const QuotaConfig& quota : policy.quotas) {
    const std::string_view name = quota.role.view();
    if (quota.guarantees.empty() || name.size() <= nearest.size()) continue;
    if (name == role || is_ancestor(name, role)) nearest = name;
  }
  return nearest;
}

// Returns, for each agent, whether the master never offers it to the framework. If `spares` is
// true, the result has one entry per agent class instead, for a new agent of that class. Returns an
// empty list if nothing is excluded.
std::vector<bool> excluded_agents(const Scenario& scenario, const FrameworkSpec& framework,
                                  bool spares) {
  const PolicySpec& policy = scenario.policy;
  const bool no_cards = policy.filter_gpu_resources && !framework.capabilities.gpu_resources &&
                        !framework.runs_services();
  const auto home = AgentFacts::of({}, policy.domain, {}).region;
  const bool stays_home = home && !framework.capabilities.region_aware;
  if (!no_cards && !stays_home && framework.offer_constraints.empty()) return {};

  const Text role(framework.role);
  OfferConstraints constraints;
  if (!framework.offer_constraints.empty()) {
    constraints.roles = {{role, framework.offer_constraints}};
  }
  Re2Matchers matchers;
  ConstraintFilter filter = unwrap(ConstraintFilter::compile(constraints, matchers));
  const bool by_name = filter.asks_hostname(role);
  std::vector<bool> excluded;
  for (const AgentClass& agents : scenario.cluster) {
    const AgentInfo info = agent_info(agents);
    AgentFacts facts = AgentFacts::of({}, agents.domain, info.attributes);
    const bool all = (no_cards && info.resources.gpus() > Quantity{}) ||
                     (stays_home && facts.region && facts.region != home) ||
                     (!by_name && filter.excludes(role, facts));
    for (std::uint32_t i = 0; i < (spares ? 1 : agents.count); ++i) {
      if (by_name) facts.hostname = Text(spares ? spare_name(agents, 1) : agent_name(agents, i));
      excluded.push_back(all || (by_name && filter.excludes(role, facts)));
    }
  }
  if (std::find(excluded.begin(), excluded.end(), true) == excluded.end()) return {};
  return excluded;
}

// Returns the `at_least` of each service that has one, as set by the latest change up to the time
// `at`. Services without a namespace are omitted, because the master does not learn their
// `at_least`.
std::map<std::string, std::uint32_t> least_instances(const FrameworkSpec& framework, Duration at) {
  std::map<std::string, std::uint32_t> least;
  for (const services::Change& change : framework.changes) {
    if (change.at > at || framework.changes.front().stack.space.empty()) continue;
    for (const services::ServiceSpec& one : change.stack.services)
      least[one.name] = one.terms.at_least;
  }
  std::erase_if(least, [](const auto& one) { return one.second == 0; });
  return least;
}

// Returns true if an ordinary task can use the resource. Revocable resources do not count because
// they can be taken back, and special disks do not count because a task must request them by name.
bool is_for_any_task(const Resource& entry) {
  return !entry.revocable && !entry.disk && entry.provider.empty();
}

}  // namespace

ClusterState::ClusterState(const Scenario& of) : scenario(of) {
  const auto& whitelist = scenario.policy.whitelist;
  std::set<std::string> listed;
  if (whitelist) listed.insert(whitelist->begin(), whitelist->end());
  for (std::uint32_t of_class = 0; of_class < scenario.cluster.size(); ++of_class) {
    const AgentClass& members = scenario.cluster[of_class];
    const Resources total = agent_info(members).resources.filter(is_for_any_task);
    for (std::uint32_t i = 0; i < members.count; ++i) {
      Host host{
          .name = agent_name(members, i), .of_class = of_class, .total = total, .free = total};
      host.offered = !whitelist || listed.contains(host.name);
      agents.push_back(std::move(host));
    }
  }
}

std::uint32_t ClusterState::tenant_of(const FrameworkSpec* framework, const std::string& role) {
  Tenant tenant{.role = role};
  if (framework != nullptr) {
    tenant.excluded = excluded_agents(scenario, *framework, false);
    tenant.excluded_spares = excluded_agents(scenario, *framework, true);
  }
  if (scenario.policy.preemption.enabled) {
    tenant.priorities = priorities_of_role(scenario.policy, role);
    tenant.guaranteed = guaranteed_role(scenario.policy, role);
  }
  const auto [found, added] = tenant_index_.try_emplace(
      {role, tenant.excluded, tenant.excluded_spares}, static_cast<std::uint32_t>(tenants.size()));
  if (added) tenants.push_back(std::move(tenant));
  return found->second;
}

std::uint32_t ClusterState::shape_of(Shape shape) {
  const auto [found, added] = shape_index_.try_emplace(
      {shape.kind, shape.tenant, shape.needs.cards, shape.needs.ports, shape.priority,
       shape.preempts, shape.needs.resources, shape.models},
      static_cast<std::uint32_t>(shapes.size()));
  if (added) shapes.push_back(std::move(shape));
  return found->second;
}

// In a cluster imported from Kubernetes, every pod can preempt unless its own rules forbid it, and
// a namespace does not limit the priority.
void ClusterState::set_priority(Shape& shape, const FrameworkSpec* framework,
                                std::optional<Priority> own) const {
  if (!scenario.policy.preemption.enabled) return;
  const bool pod = scenario.imported_from == "kubernetes";
  const RolePriorities& role = tenants[shape.tenant].priorities;
  const auto usual = framework == nullptr ? std::nullopt : framework->priority;
  shape.priority = pod ? role.asked(own, usual) : role.effective(own, usual);
  shape.preempts =
      rules(shape.kind).preempts &&
      (pod || framework == nullptr || framework->runs_services() || can_preempt(*framework));
}

std::uint32_t ClusterState::add_kind(placement::Rules rules) {
  more_kinds.push_back(std::move(rules));
  return static_cast<std::uint32_t>(scenario.rules.size() + more_kinds.size());
}

std::uint32_t ClusterState::add_spare(std::uint32_t of_class) {
  const AgentClass& members = scenario.cluster[of_class];
  const Resources total = !agents.empty() && agents.back().of_class == of_class
                              ? agents.back().total
                              : agent_info(members).resources.filter(is_for_any_task);
  agents.push_back({.name = spare_name(members, ++spares_[of_class]),
                    .of_class = of_class,
                    .total = total,
                    .free = total,
                    .up = false,
                    .spare = true});
  return static_cast<std::uint32_t>(agents.size() - 1);
}

const placement::Rules& ClusterState::rules(std::uint32_t kind) const {
  static const placement::Rules kNoRules;
  if (kind == 0) return kNoRules;
  const std::size_t named = scenario.rules.size();
  return kind <= named ? scenario.rules[kind - 1] : more_kinds[kind - 1 - named];
}

bool ClusterState::has_rules() const {
  return meseta::has_rules(scenario) || !more_kinds.empty() || !scenario.budgets.empty() ||
         scenario.policy.preemption.enabled;
}

// A recorded state does not say which GPU cards or reservations a task holds, so they are chosen as
// they would be for a new task.
std::optional<Resources> ClusterState::take(std::uint32_t shape, Resources& free) const {
  const DemandShape& needs = shapes[shape].needs;
  const bool plain =
      needs.ports == 0 && needs.resources.simple() && needs.resources.gpus() == Quantity{};
  if (plain && free.contains(needs.resources) && (free.simple() || free.reserved().empty())) {
    free -= needs.resources;
    return needs.resources;
  }
  const Resources usable = usable_by(free, tenants[shapes[shape].tenant].role);
  std::optional<Resources> copy = copy_of(needs, usable, 0);
  if (copy) {
    free -= *copy;
  } else {
    const Resources some = usable.shrink_to(needs.resources.scalars());
    free.subtract_saturating(some - some.non_scalars());
  }
  return copy;
}

void ClusterState::allocate(Task& task) {
  Host& host = agents[task.agent];
  const std::uint32_t shape = task.runs_as == kNowhere ? task.shape : task.runs_as;
  if (auto copy = take(shape, host.free)) {
    task.held = *std::move(copy);
    return;
  }
  ++overcommitted;
  host.overcommitted = true;
  task.held = shapes[shape].needs.resources;
}

void ClusterState::form_groups() {
  if (!scenario.policy.preemption.enabled) return;
  // Maps a framework index and a service name to an index in `away_max`. A group that covers a
  // whole framework has an empty service name.
  std::map<std::pair<std::uint32_t, std::string>, std::uint32_t> groups;
  std::uint32_t framework = 0;
  const auto add = [&](const std::string& name, std::int64_t most) {
    groups[{framework, name}] = static_cast<std::uint32_t>(away_max.size());
    away_max.push_back(most);
  };
  for (const FrameworkSpec& spec : scenario.frameworks) {
    for (std::uint32_t i = 0; i < spec.count; ++i, ++framework) {
      if (spec.away_max > 0) add("", spec.away_max);
      for (const auto& [name, least] : least_instances(spec, at)) add(name, -std::int64_t{least});
    }
  }
  if (groups.empty()) return;
  for (Task& task : tasks) {
    if (const auto whole = groups.find({task.framework, ""}); whole != groups.end()) {
      task.group = whole->second;
    } else if (const auto own =
                   groups.find({task.framework, services::service_of(Text(task.name))});
               own != groups.end()) {
      task.group = own->second;
      ++away_max[task.group];
    }
  }
}

bool ClusterState::suits(const Shape& shape, std::uint32_t agent) const {
  const Tenant& tenant = tenants[shape.tenant];
  if (agent < tenant.excluded.size() && tenant.excluded[agent]) return false;
  if (!tenant.excluded_spares.empty() && agents[agent].spare &&
      tenant.excluded_spares[agents[agent].of_class]) {
    return false;
  }
  return shape.models.empty() ||
         std::binary_search(shape.models.begin(), shape.models.end(),
                            scenario.cluster[agents[agent].of_class].gpu_model);
}

}  // namespace meseta::planning
