#include "services/abilities/cluster_findings.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "engine/resources/role.hpp"
#include "services/abilities/needs.hpp"
#include "services/host.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/report/condition.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

constexpr std::size_t kLacksShownMax = 3;
constexpr Duration kOfferTimeout = seconds(4);
// How long after an offer it can take until the scheduler learns how much of a limit is in use.
constexpr Duration kLimitsLag = seconds(2);

std::uint32_t bits_of(KeyNeed::Importance weight) {
  std::uint32_t bits = 0;
  for (std::size_t row = 0; row < key_needs().size(); ++row)
    bits |= key_needs()[row].importance == weight ? 1U << row : 0U;
  return bits;
}

// A Shortfall describes the instances that run on agents which lack one particular ability.
struct Shortfall {
  const Instance* first = nullptr;
  std::set<std::string_view> hostnames;
};

Condition describe_shortfall(const Service& service, const KeyNeed& need, const Shortfall& found,
                             const ClusterAbilities& cluster) {
  const bool is_limit = need.importance == KeyNeed::Importance::Limit;
  const std::string key(need.key);
  const std::string restart = "`meseta restart " + service.name + "`";
  const std::string beginning =
      is_limit ? "the limit `" + key + "` is not enforced: " : "for `" + key + "`: ";
  const Abilities* const agent = cluster.find(found.first->agent);
  if (agent == nullptr || !agent->lacks.contains(need.ability)) {
    return {ConditionKind::NotEnforced,
            beginning + found.first->task.str() + " was launched without it",
            agent == nullptr ? "" : "run " + restart, key};
  }
  auto [why, remedy] = describe_lack(need, service.version(found.first->version)->task, *agent);
  const std::size_t others = found.hostnames.size() - 1;
  return {ConditionKind::NotEnforced,
          beginning + found.first->hostname + " " + why +
              (others == 0 ? "" : ", and " + std::to_string(others) + " more"),
          std::move(remedy), key};
}

// Returns true if `limit` applies to a service that runs in `role` and belongs to `owner`. A quota
// applies to its role and the roles below it, and a team's limit to the team's namespaces.
bool applies_to(const QuotaLimit& limit, const std::string& role, const Owner& owner) {
  if (limit.team.name.empty()) return limit.role == role || is_ancestor(limit.role, role);
  return limit.team.has_framework(owner.principal, owner.in_cluster ? owner.name : "");
}

std::optional<Condition> describe_team_limit(const QuotaLimit& limit, Quantity needed) {
  if (needed == Quantity{} || limit.used + limit.awaited + needed <= limit.limit)
    return std::nullopt;
  const std::string& team = limit.team.name;
  const std::string what = "the team " + team + " is limited to " + limit.resource + ":" +
                           meseta::to_string(limit.limit) + ", of which " +
                           meseta::to_string(limit.used) + " is in use";
  if (limit.used + needed <= limit.limit) {
    return Condition{ConditionKind::Quota,
                     what + ", and agents that the new leader has not heard from may be using more",
                     "wait until they reregister or are marked unreachable; see `meseta agents`",
                     team};
  }
  return Condition{ConditionKind::Quota, what,
                   "request less, or have an admin raise the team's limit", team};
}

}  // namespace

std::optional<Condition> find_missing_ability(const Service& service,
                                              const ClusterAbilities& cluster) {
  const bool wants_instances = service.terms.everywhere || service.terms.instances > 0;
  const bool has_finished = service.terms.job && service.stage == Service::Stage::Done &&
                            service.terms.schedule.empty() && !service.job.follows;
  if (service.removed || service.adopted || !wants_instances || has_finished ||
      cluster.groups.empty())
    return std::nullopt;
  const TaskSpec& task = service.target.task;
  struct Unable {
    std::size_t agents = 0;
    std::string hostname;
  };
  std::map<std::string, Unable> reasons;
  Condition found{.kind = ConditionKind::NoAbleAgent};
  for (const ClusterAbilities::Group& group : cluster.groups) {
    const KeyNeed* const need = fitness_of({service, task, group.abilities}).missing;
    if (need == nullptr) return std::nullopt;
    auto [why, remedy] = describe_lack(*need, task, group.abilities);
    if (found.remedy.empty()) found.remedy = std::move(remedy);
    Unable& unable = reasons[why + ", which `" + std::string(need->key) + "` needs"];
    unable = {unable.agents + group.agents, group.hostname};
  }
  std::size_t shown = 0;
  for (const auto& [why, unable] : reasons) {
    found.what += shown == 0 ? "no agent can run it: " : ", ";
    if (++shown > kLacksShownMax) return found.what += "and more", found;
    found.what += (unable.agents == 1 ? unable.hostname
                                      : "each of " + std::to_string(unable.agents) + " agents") +
                  " " + why;
  }
  return found;
}

std::optional<Condition> find_unfit_bound_agent(const Service& service,
                                                const ClusterAbilities& cluster,
                                                const std::function<bool(AgentId)>& may_match) {
  const TaskSpec& task = service.target.task;
  for (const Instance& one : service.instances) {
    const Abilities* const agent = one.live() ? cluster.find(one.agent) : nullptr;
    const KeyNeed* const need =
        agent == nullptr ? nullptr : fitness_of({service, task, *agent}).missing;
    if (need == nullptr || one.version == service.target.number) continue;
    const bool is_surplus = !service.terms.everywhere && one.index >= service.terms.instances;
    if (is_surplus || !may_match(one.agent)) continue;
    auto [why, remedy] = describe_lack(*need, task, *agent);
    return Condition{ConditionKind::NoAbleAgent,
                     "`" + std::string(need->key) + "` cannot work on the agent that " +
                         one.task.str() + " is tied to: " + one.hostname + " " + why,
                     std::move(remedy)};
  }
  return std::nullopt;
}

std::vector<Condition> find_unenforced_limits(Service& service, const ClusterAbilities& cluster) {
  static const std::uint32_t kLimits = bits_of(KeyNeed::Importance::Limit);
  static const std::uint32_t kWanted = bits_of(KeyNeed::Importance::Wanted);
  // A cache of the unmet needs, keyed by the agent's group, the version, and whether the instance
  // runs in Docker.
  std::map<std::tuple<std::size_t, std::uint32_t, bool>, std::uint32_t> known;
  std::map<std::size_t, Shortfall> shortfalls;  // Keyed by the need's row in key_needs().
  for (Instance& one : service.instances) {
    const Version* const version = service.version(one.version);
    if (!one.live() || version == nullptr) continue;
    std::uint32_t unmet = 0;
    if (const auto group = cluster.group_of.find(one.agent); group != cluster.group_of.end()) {
      const auto [entry, is_new] = known.try_emplace({group->second, one.version, one.docker});
      const Abilities& agent = cluster.groups[group->second].abilities;
      if (is_new) entry->second = fitness_of({service, version->task, agent}, one.docker).unmet;
      unmet = entry->second;
    }
    one.unenforced |= unmet & kLimits;
    for (unmet = one.unenforced | (unmet & kWanted); unmet != 0; unmet &= unmet - 1) {
      Shortfall& shortfall = shortfalls[static_cast<std::size_t>(std::countr_zero(unmet))];
      if (shortfall.first == nullptr) shortfall.first = &one;
      shortfall.hostnames.insert(one.hostname);
    }
  }
  std::vector<Condition> all;
  for (const auto& [row, shortfall] : shortfalls) {
    const KeyNeed& need = key_needs()[row];
    if (std::ranges::count(all, need.key, &Condition::subject) == 0)
      all.push_back(describe_shortfall(service, need, shortfall, cluster));
  }
  return all;
}

Quantities needs_of_next_instance(const Service& service, const TaskSpec& task) {
  Quantities needed = resources_of(task).scalars();
  if (!task.data.empty() && service.volumes.size() < service.terms.instances)
    needed.add(KnownName::Disk, Quantity::whole(task.data.megabytes));
  return needed;
}

std::optional<Condition> find_exceeded_limit(const Quantities& needs, const std::string& role,
                                             std::span<const QuotaLimit> quotas,
                                             const Owner& owner) {
  const auto covers = [&](const QuotaLimit& one) { return applies_to(one, role, owner); };
  for (const QuotaLimit& quota : quotas) {
    const Quantity needed = needs.get(ResourceName(quota.resource));
    if (!quota.team.name.empty()) {
      if (!covers(quota)) continue;
      if (auto exceeded = describe_team_limit(quota, needed)) return exceeded;
      continue;
    }
    if (needed == Quantity{} || quota.used + needed <= quota.limit) continue;
    if (quota.kept == Quantity{} && covers(quota)) {
      return Condition{ConditionKind::Quota,
                       "the quota of the role " + quota.role + " is " + quota.resource + ":" +
                           meseta::to_string(quota.limit) + ", of which " +
                           meseta::to_string(quota.used) + " is in use",
                       "raise it with `meseta quota set`, or request less", quota.role};
    }
    const auto is_own_guarantee = [&](const QuotaLimit& one) {
      return one.kept > Quantity{} && one.resource == quota.resource && covers(one);
    };
    if (quota.kept > Quantity{} && quota.used + needed <= quota.limit + quota.kept &&
        std::ranges::none_of(quotas, is_own_guarantee)) {
      return Condition{ConditionKind::Quota,
                       "the free " + quota.resource +
                           " capacity is held back for the guarantee of the role " + quota.role,
                       "lower or lend that guarantee with `meseta quota set`, or add an agent",
                       quota.role};
    }
  }
  return std::nullopt;
}

// An instance can use resources that are reserved for its role even if the quota is used up. So if
// offers were rejected, the quota is blamed only if at least one of them was too small.
std::optional<Condition> find_blocking_limit(const Service& service,
                                             std::span<const QuotaLimit> quotas,
                                             const Owner& owner) {
  const Version* const version = service.terms.job ? &service.target : launched_version(service);
  if (service.unplaced == 0 || version == nullptr ||
      (!service.unfit_reasons.empty() && !has_unfit_reason(service, UnfitReason::Kind::Resources)))
    return std::nullopt;
  const TaskSpec& task = version->task;
  auto found = find_exceeded_limit(needs_of_next_instance(service, task), task.role, quotas, owner);
  if (found) found->what.insert(0, "no room: ");
  return found;
}

void update_limits_wait(Service& service, std::span<const QuotaLimit> quotas, const Owner& owner,
                        Time now) {
  const bool may_be_cut = has_unfit_reason(service, UnfitReason::Kind::Resources) &&
                          std::ranges::any_of(quotas, [&](const QuotaLimit& one) {
                            return applies_to(one, service.target.task.role, owner);
                          });
  Time& since = service.progress.short_since;
  since = may_be_cut ? std::min(since, now) : kTimeMax;
  service.progress.awaits_limits = may_be_cut && now < since + kLimitsLag;
  if (service.progress.awaits_limits) service.due = std::min(service.due, since + kLimitsLag);
}

std::optional<Condition> check_missing_offers(Service& service, Time now) {
  const bool is_unexplained = service.unplaced > 0 && service.unfit_reasons.empty() &&
                              service.waits.empty() &&
                              !has_condition(service.findings, ConditionKind::NoAbleAgent) &&
                              !has_condition(service.findings, ConditionKind::Quota);
  Time& since = service.progress.unoffered_since;
  since = is_unexplained ? std::min(since, now) : kTimeMax;
  if (!is_unexplained) return std::nullopt;
  if (now >= since + kOfferTimeout)
    return Condition{ConditionKind::NoRoom, "no room: the master sends no offers for it",
                     "see `meseta why " + service.name + "`"};
  service.due = std::min(service.due, since + kOfferTimeout);
  return std::nullopt;
}

}  // namespace meseta::services
