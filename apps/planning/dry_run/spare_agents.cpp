#include "planning/dry_run/spare_agents.hpp"

#include <algorithm>

#include "engine/demand/copy.hpp"
#include "services/abilities/agent_fitness.hpp"
#include "services/agent_filter.hpp"
#include "services/offers/instance_counts.hpp"
#include "services/offers/instance_shape.hpp"
#include "services/rollout.hpp"

namespace meseta::planning {

bool has_spare_agents(const ClusterCopy& copy, const services::Service& service,
                      const std::set<AgentId>& lost, std::size_t count) {
  const services::Version* const version = services::launched_version(service);
  if (version == nullptr || version->task.container.all_gpus) return false;
  const services::TaskSpec& task = version->task;
  const Master& master = copy.master();
  const services::ClusterAbilities& abilities = copy.image().abilities;
  const services::AgentFitness fitness(abilities.groups.empty() ? nullptr : &abilities, service,
                                       task);
  const DemandShape shape = services::shape_of(service.name, task, task.ports);
  services::AgentFilter filter(master.options().text_matchers);
  services::InstanceCounts counts(service);
  const auto is_spare = [&](const ImageAgent& agent) {
    const AgentId id = agent.registration.agent;
    const AgentInfo& info = *agent.registration.info;
    if (!agent.offered || lost.contains(id) || fitness.is_unable(id) || fitness.is_awaited(id))
      return false;
    const Slot slot = master.agents().find(id);
    if (slot == kNoSlot || !master.agents()[slot].accounted || master.agents()[slot].draining)
      return false;
    // An agent with GPUs is offered only to frameworks that use GPUs.
    if (agent.registration.total.gpus() > Quantity{} && !copy.state().needs_gpus()) return false;
    const auto holds = [&](const services::Constraint& one) { return filter.holds(one, info); };
    if (!std::ranges::all_of(task.constraints, holds)) return false;
    const auto place =
        task.spread.empty() ? std::string() : services::property_of(info, task.spread);
    if (!place || counts.is_full(task, counts.places.number(*place)) ||
        !copy_of(shape, master.allocator()->free(id).allocatable_to(task.role), 0))
      return false;
    counts.places.add(counts.places.number(*place), true);
    return true;
  };
  for (const ImageAgent& agent : copy.image().agents) {
    if (count == 0) break;
    if (is_spare(agent)) --count;
  }
  return count == 0;
}

}  // namespace meseta::planning
