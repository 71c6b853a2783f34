#include "planning/questions/quota_books.hpp"

#include <algorithm>

#include "engine/allocator/quota_check.hpp"
#include "engine/resources/role.hpp"
#include "model/components/unwrap.hpp"
#include "model/scenario/priorities.hpp"

namespace meseta::planning {

std::vector<Text> lending_roles(const Scenario& scenario) {
  std::vector<Text> roles;
  for (const QuotaConfig& config : scenario.policy.quotas) {
    if (!config.lend || unwrap(read_quota(config)).guarantee.empty()) continue;
    const auto keeps = [role = config.role.view()](const FrameworkSpec& spec) {
      return spec.count > 0 && !can_preempt(spec) &&
             (spec.role == role || is_ancestor(role, spec.role));
    };
    if (std::ranges::none_of(scenario.frameworks, keeps)) roles.push_back(config.role);
  }
  return roles;
}

QuotaBooks::QuotaBooks(const ClusterState& state) : state_(state) {
  for (const QuotaConfig& config : state.scenario.policy.quotas) {
    quotas_.set(config.role, unwrap(read_quota(config)));
  }
  if (!any()) return;
  quotas_.lend(lending_roles(state.scenario));
  for (const auto& tenant : state.tenants) roles_.push_back(quotas_.hold(Text(tenant.role)));
  for (std::uint32_t i = 0; i < state.agents.size(); ++i) {
    const ClusterState::Host& host = state.agents[i];
    if (host.up) count_reservations(i, true);
    if (host.up && host.offered) pool_ += host.free.ordinary();
  }
  for (const ClusterState::Task& task : state.tasks) {
    quotas_.charge(roles_[state.shapes[task.shape].tenant], task.held.ordinary());
  }
  first_pool_ = pool_;
}

void QuotaBooks::count_reservations(std::uint32_t agent, bool there) {
  const Resources& total = state_.agents[agent].total;
  if (total.simple()) return;
  total.for_each([&](const Resource& entry) {
    if (!entry.reserved() || entry.kind != ValueKind::Scalar) return;
    const Text& role = entry.reservations->back().role;
    const Quantities amount{{entry.name, entry.scalar}};
    there ? quotas_.reserve(role, amount) : quotas_.unreserve(role, amount);
  });
}

void QuotaBooks::count_free(const Resources& free, bool there) {
  const Quantities amounts = free.simple() ? free.scalars() : free.ordinary();
  there ? pool_ += amounts : pool_ -= amounts;
}

void QuotaBooks::count_task(std::uint32_t tenant, const Resources& held, bool there) {
  const Quantities amounts = held.simple() ? held.scalars() : held.ordinary();
  there ? quotas_.charge(roles_[tenant], amounts) : quotas_.discharge(roles_[tenant], amounts);
}

QuotaBooks::Allowance QuotaBooks::allowance(std::uint32_t tenant) const {
  if (!any()) return {};
  Allowance allowed{.by_limit = quotas_.room(roles_[tenant])};
  const Quantities& owed = quotas_.headroom();
  const Quantities spare = pool_ - owed;
  const Quantities own = quotas_.own_headroom(roles_[tenant]);
  owed.for_each([&](const ResourceName& name, Quantity) {
    allowed.by_guarantees.set(name, spare.get(name) + own.get(name));
  });
  return allowed;
}

void QuotaBooks::remove_agent(std::uint32_t agent) {
  const ClusterState::Host& host = state_.agents[agent];
  if (!any() || !host.up) return;
  count_reservations(agent, false);
  if (host.offered) pool_ -= host.free.ordinary();
  removed_agents_.push_back(agent);
}

void QuotaBooks::remove_task(const ClusterState::Task& task) {
  if (!any()) return;
  const auto& [role, amounts] =
      discharged_.emplace_back(roles_[state_.shapes[task.shape].tenant], task.held.ordinary());
  quotas_.discharge(role, amounts);
}

void QuotaBooks::add_task(std::uint32_t tenant, const Resources& held) {
  if (!any()) return;
  const auto& [role, amounts] = charged_.emplace_back(roles_[tenant], held.ordinary());
  quotas_.charge(role, amounts);
  pool_ -= amounts;
}

void QuotaBooks::undo() {
  for (const auto& [role, amounts] : charged_) quotas_.discharge(role, amounts);
  for (const auto& [role, amounts] : discharged_) quotas_.charge(role, amounts);
  for (const std::uint32_t agent : removed_agents_) count_reservations(agent, true);
  charged_.clear();
  discharged_.clear();
  removed_agents_.clear();
  pool_ = first_pool_;
}

}  // namespace meseta::planning
