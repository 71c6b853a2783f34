#include "planning/dry_run/image_teams.hpp"

#include <algorithm>

#include "engine/allocator/team_books.hpp"
#include "engine/master/team_limits.hpp"

namespace meseta::planning {

namespace {

// Returns the resources that the image's master would count as used by the team. The team must have
// a limit.
Quantities consumed_in_image(const TeamSettings& team, const ClusterImage& cluster) {
  TeamBooks books;
  books.set({&team, 1});
  for (std::uint32_t i = 0; i < cluster.frameworks.size(); ++i) {
    const FrameworkInfo& info = cluster.frameworks[i].info;
    books.enroll(i, info.principal, master::namespace_of(info), {});
  }
  for (const ImageAgent& agent : cluster.agents) {
    books.count_reserved(agent.registration.total, true);
    for (const RegisterAgent::Running& one : agent.registration.tasks)
      books.charge(one.framework.number, *one.task->resources);
    for (const RegisterAgent::Hosted& one : agent.registration.executors)
      books.charge(one.framework.number, one.executor->resources);
  }
  return books.limited().front().consumed;
}

}  // namespace

void add_team_limits(std::span<const services::QuotaLimit> reported, FrameworkId own,
                     ClusterImage& cluster) {
  const FrameworkInfo& info = cluster.frameworks[own.number].info;
  std::vector<TeamSettings>& teams = cluster.options.allocator.teams;
  for (const services::QuotaLimit& one : reported) {
    if (!one.team.has_framework(info.principal.view(), master::namespace_of(info).view())) continue;
    const ResourceName name(one.resource);
    const services::LimitedTeam& owner = one.team;
    const TeamSettings terms{Text(owner.name),
                             std::vector<Text>(owner.principals.begin(), owner.principals.end()),
                             std::vector<Text>(owner.namespaces.begin(), owner.namespaces.end())};
    TeamSettings alone = terms;
    alone.limits = {{name, std::clamp(one.limit, Quantity{}, kQuantityMax)}};
    if (!validate_teams({&alone, 1})) continue;
    const Quantity unseen = one.used.without(consumed_in_image(alone, cluster).get(name));
    auto team = std::ranges::find(teams, terms.name, &TeamSettings::name);
    if (team == teams.end()) team = teams.insert(team, terms);
    team->limits.push_back({name, alone.limits.front().quantity.without(unseen)});
    cluster.team_limits.push_back(one);
  }
}

}  // namespace meseta::planning
