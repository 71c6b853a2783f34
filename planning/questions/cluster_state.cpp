#include "planning/questions/cluster_state.hpp"

#include <algorithm>
#include <set>

#include "engine/constraints/constraint_filter.hpp"
#include "model/components/unwrap.hpp"
#include "model/components/workloads.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::cli::planning {

namespace {

// The agents that the master does not offer to the framework.
std::vector<bool> excluded_agents(const Scenario& scenario, const FrameworkSpec& framework) {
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
    for (std::uint32_t i = 0; i < agents.count; ++i) {
      if (by_name) facts.hostname = Text(agent_name(agents, i));
      excluded.push_back(all || (by_name && filter.excludes(role, facts)));
    }
  }
  if (std::find(excluded.begin(), excluded.end(), true) == excluded.end()) return {};
  return excluded;
}

// Revocable resources can vanish, and special disks are only for tasks that name them.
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
  if (framework != nullptr) tenant.excluded = excluded_agents(scenario, *framework);
  const auto [found, added] = tenant_index_.try_emplace({role, tenant.excluded},
                                                        static_cast<std::uint32_t>(tenants.size()));
  if (added) tenants.push_back(std::move(tenant));
  return found->second;
}

std::uint32_t ClusterState::shape_of(Shape shape) {
  const auto [found, added] = shape_index_.try_emplace(
      {shape.tenant, shape.needs.cards, shape.needs.resources, shape.models},
      static_cast<std::uint32_t>(shapes.size()));
  if (added) shapes.push_back(std::move(shape));
  return found->second;
}

bool ClusterState::suits(const Shape& shape, std::uint32_t agent) const {
  const std::vector<bool>& excluded = tenants[shape.tenant].excluded;
  if (!excluded.empty() && excluded[agent]) return false;
  return shape.models.empty() ||
         std::binary_search(shape.models.begin(), shape.models.end(),
                            scenario.cluster[agents[agent].of_class].gpu_model);
}

}  // namespace meseta::cli::planning
