#include "services/report/placement_settings.hpp"

#include <algorithm>

#include "services/abilities/needs.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::services {

namespace {

std::vector<Ability> essential_abilities(const Service& service, const Abilities& agent) {
  const TaskSpec& task = service.target.task;
  const bool in_docker = runs_in_docker(task, agent);
  std::vector<Ability> all;
  for (const KeyNeed& need : key_needs()) {
    if (need.importance == KeyNeed::Importance::Essential && !(need.met_by_docker && in_docker) &&
        need.applies({service, task, agent}) && std::ranges::count(all, need.ability) == 0)
      all.push_back(need.ability);
  }
  return all;
}

std::vector<std::string> unchecked_keys(const TaskSpec& task, const std::vector<Ability>& needs) {
  std::vector<std::string> keys;
  const auto is_of_agent = [](const Volume& one) { return one.host.starts_with('/'); };
  if (std::ranges::count(needs, Ability::Secrets) > 0) keys.emplace_back("agent_secrets");
  if (!task.container.devices.empty()) keys.emplace_back("devices");
  if (task.container.all_gpus) keys.emplace_back("gpus");
  if (names_network(task)) keys.emplace_back("network");
  if (!task.user.empty() && task.user != "root") keys.emplace_back("user");
  if (std::ranges::any_of(task.volumes, is_of_agent)) keys.emplace_back("volumes");
  return keys;
}

}  // namespace

std::optional<PlacementSettings> placement_terms_of(const Service& service) {
  if (service.adopted) return std::nullopt;
  const TaskSpec& task = service.target.task;
  const bool has_home = service.path_home.used && !service.path_home.hostname.empty();
  const auto has_other_version = [&](const Instance& one) {
    return one.live() && one.version != service.target.number;
  };
  PlacementSettings terms{
      .constraints = task.constraints,
      .spread = task.spread,
      .spread_max = task.spread_max,
      .everywhere = service.terms.everywhere,
      .stops_first = service.stops_first() || service.has_slots(),
      .is_bound =
          service.has_data() || service.has_bindings() || has_home || !owners_of(task).empty(),
      .mixed_versions = std::ranges::any_of(service.instances, has_other_version),
      .needs = essential_abilities(service, {}),
      .needs_without_docker = essential_abilities(service, {.lacks = {{Ability::Docker, {}}}}),
      .user = task.user.empty() ? service.default_user : task.user};
  for (const Port& port : task.ports) {
    if (port.host != 0) terms.fixed_ports.push_back(port.host);
  }
  terms.unchecked = unchecked_keys(task, terms.needs);
  return terms;
}

std::optional<Ability> missing_ability(const PlacementSettings& terms, const Abilities& agent) {
  const bool lacks_docker = agent.lacks.contains(Ability::Docker);
  for (const Ability need : lacks_docker ? terms.needs_without_docker : terms.needs) {
    if (agent.lacks.contains(need) && (need != Ability::OtherUsers || agent.user != terms.user))
      return need;
  }
  return std::nullopt;
}

}  // namespace meseta::services
