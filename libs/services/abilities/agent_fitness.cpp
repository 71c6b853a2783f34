#include "services/abilities/agent_fitness.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta::services {

AgentFitness::AgentFitness(const ClusterAbilities* cluster, const Service& service,
                           const TaskSpec& task)
    : cluster_(cluster), service_(service), task_(task) {
  if (cluster == nullptr) return;
  for (const ClusterAbilities::Group& group : cluster->groups) {
    const Fitness& fitness = groups_.emplace_back(fitness_of({service, task, group.abilities}));
    if (fitness.missing == nullptr) best_ = std::min(best_, fitness.unmet);
  }
}

Fitness AgentFitness::find(AgentId agent) const {
  if (cluster_ == nullptr) return {};
  const auto group = cluster_->group_of.find(agent);
  return group == cluster_->group_of.end() ? Fitness() : groups_[group->second];
}

bool AgentFitness::is_awaited(AgentId agent) const {
  return cluster_ != nullptr && cluster_->find(agent) == nullptr &&
         has_essential_needs(service_, task_);
}

UnfitReason AgentFitness::unfit_reason(AgentId agent) const {
  const KeyNeed* const missing = find(agent).missing;
  CHECK(missing != nullptr);
  auto [why, remedy] = describe_lack(*missing, task_, *cluster_->find(agent));
  if (service_.terms.everywhere) {
    remedy +=
        (remedy.empty() ? "" : ", or ") + std::string("exclude such agents with `constraints`");
  } else if (best_ != UINT32_MAX && !service_.has_slots() && task_.constraints.empty()) {
    // Give no remedy. Other agents have the ability, so its absence on this agent is not the only
    // reason why the instance waits.
    remedy.clear();
  }
  return {UnfitReason::Kind::Ability, std::move(why), std::move(remedy)};
}

bool AgentFitness::has_better_agent(AgentId agent) const {
  const Fitness fitness = find(agent);
  return best_ != UINT32_MAX && (fitness.missing != nullptr || fitness.unmet > best_);
}

}  // namespace meseta::services
