#include "planning/dry_run/shortage.hpp"

#include <algorithm>

#include "services/abilities/cluster_findings.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/report/condition.hpp"
#include "services/status.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// Appends the quota limits and guarantees that may keep `task` from starting. The services policy
// cannot report these causes, because it only sees smaller offers, or no offers.
void add_quota_causes(const Master& master, const services::TaskSpec& task,
                      std::vector<std::string>& causes) {
  const Quantities needed = services::resources_of(task).scalars();
  bool guarded = false;
  for (const QuotaConfig& quota : master.options().allocator.quotas) {
    const Quantities used = master.allocator()->quotas().consumed(quota.role);
    if (quota.role.view() != task.role && !is_ancestor(quota.role.view(), task.role)) {
      for (const auto& [name, least] : quota.guarantees) {
        guarded =
            guarded || (!quota.lend && used.get(name) < least && needed.get(name) > Quantity{});
      }
      continue;
    }
    for (const auto& [name, most] : quota.limits) {
      if (used.get(name) + needed.get(name) <= most) continue;
      causes.push_back("the role " + quota.role.str() + " is limited to " +
                       std::string(name.view()) + ":" + to_string(most));
    }
  }
  if (guarded) causes.emplace_back("capacity is kept for the guarantees of other roles");
}

void add_team_causes(const ClusterCopy& copy, const services::Service& service,
                     std::vector<std::string>& causes) {
  const Quantities needed = services::needs_of_next_instance(service, service.target.task);
  for (const TeamUse& team : copy.master().team_use()) {
    for (const auto& [name, limit] : team.terms.limits) {
      if (needed.get(name) == Quantity{} || team.used.get(name) + needed.get(name) <= limit)
        continue;
      for (const services::QuotaLimit& real : copy.image().team_limits) {
        if (real.team.name != team.terms.name.view() || real.resource != name.view()) continue;
        causes.push_back("the team " + real.team.name + " is limited to " + real.resource + ":" +
                         to_string(real.limit));
      }
    }
  }
}

}  // namespace

std::uint32_t healthy_instances(const services::Service& service) {
  return static_cast<std::uint32_t>(
      std::count_if(service.instances.begin(), service.instances.end(),
                    [](const services::Instance& one) { return one.listed(); }));
}

bool is_at_team_limit(const ClusterCopy& copy, const services::Service& service) {
  std::vector<std::string> causes;
  if (services::status_of(copy.state(), service).waiting > 0)
    add_team_causes(copy, service, causes);
  return !causes.empty();
}

std::string shortage_of(const ClusterCopy& copy, const services::Service& service) {
  const services::ServiceStatus status = services::status_of(copy.state(), service);
  std::vector<std::string> causes;
  if (status.waiting > 0 &&
      find_condition(status, services::ConditionKind::NoAbleAgent) == nullptr) {
    const bool extra = !status.job && status.healthy >= status.wanted;
    causes.push_back("lacks " + status.resources + " for " +
                     (status.waiting > 1 ? "each of " : "") +
                     counted(status.waiting, extra ? "extra instance" : "instance"));
    add_quota_causes(copy.master(), service.target.task, causes);
    add_team_causes(copy, service, causes);
    // Omit `status.detail`. It would blame the agents, although the team's limit is what made their
    // offers too small.
    if (is_at_team_limit(copy, service)) return join_texts(causes, "; ");
  }
  if (!status.detail.empty()) causes.push_back(status.detail);
  return causes.empty() ? "stays " + status.state : join_texts(causes, "; ");
}

}  // namespace meseta::planning
