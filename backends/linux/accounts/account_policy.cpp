#include "backends/linux/accounts/account_policy.hpp"

#include <algorithm>

namespace meseta::accounts {

namespace {

bool may_view(Action action, std::string_view object) {
  return action == Action::ViewRoles || action == Action::GetQuotas ||
         action == Action::ViewFrameworks || action == Action::ViewTasks ||
         action == Action::GetMaintenanceSchedules || action == Action::GetMaintenanceStatuses ||
         (action == Action::GetEndpoints && object == "/metrics/snapshot");
}

bool is_on_role(Action action) {
  return action == Action::RegisterFrameworks || action == Action::ReserveResources ||
         action == Action::CreateVolumes || action == Action::ResizeVolumes;
}

bool team_permits(const Account& team, Action action, std::string_view object) {
  if (action == Action::RunTasks || may_view(action, object)) return true;
  if (is_on_role(action)) return team.rights.has_role(object);
  if (object_kind(action) == ObjectKind::Namespace) return has_name(team.rights.namespaces, object);
  return object_kind(action) == ObjectKind::Principal && has_name(owners_of(team), object);
}

}  // namespace

Names owners_of(const Account& account) {
  Names owners{account.principal};
  for (const std::string& space : account.rights.namespaces)
    owners.push_back(namespace_principal(space));
  return owners;
}

bool owns_framework(const Account& team, std::string_view principal, std::string_view space) {
  if (principal.starts_with(kNamespacePrefix)) space = principal.substr(kNamespacePrefix.size());
  return principal == team.principal || has_name(team.rights.namespaces, space);
}

bool permits(const Accounts& accounts, const AccessRequest& request) {
  const auto action = action_named(request.action);
  if (!action) return false;
  const std::string_view principal = request.principal.value_or("");
  const std::string_view object = request.object.value_or("");
  if (principal == kAuthorityPrincipal) return true;
  // This branch is for the frameworks of namespaces. Every client has a principal, so an empty
  // principal can only belong to a namespace that was created before the cluster had accounts.
  if (principal.empty() || principal.starts_with(kNamespacePrefix)) {
    return action == Action::RunTasks || is_on_role(*action) ||
           (object_kind(*action) == ObjectKind::Principal && object == principal);
  }
  const Account* const account = accounts.find(principal);
  if (account == nullptr) return false;
  switch (account->rights.role) {
    case Role::Admin:
      return true;
    case Role::Viewer:
    case Role::Metrics:
      return action == Action::ViewNamespaces || may_view(*action, object);
    case Role::Team:
      return team_permits(*account, *action, object);
    case Role::Agent:
    // A machine needs ReserveResources, because its agent can register with reserved resources.
    case Role::Master:
      return action == Action::RegisterAgents || action == Action::ReserveResources;
  }
  return false;
}

void defer_to_policy(Acls& acls) {
  // If the ACLs deny by default, these rules would permit what the operator meant to deny.
  if (!acls.permissive) return;
  const Entity any{.type = Entity::Type::Any};
  for (const Action action : {Action::ViewNamespaces, Action::ChangeNamespaces,
                              Action::TeardownFrameworks, Action::DestroyVolumes}) {
    // Do not add the rule twice. ACLs that an operator has read back from the master already
    // contain it.
    const Acl rule{action, any, any};
    if (std::ranges::count(acls.list, rule) == 0) acls.list.push_back(rule);
  }
}

Result<bool> AccountPolicy::permits(const AccessRequest& request) const {
  if (!accounts::permits(*get(), request)) return false;
  return extra_policy_ ? extra_policy_->permits(request) : true;
}

std::shared_ptr<const Accounts> AccountPolicy::get() const {
  const std::scoped_lock lock(mutex_);
  return accounts_;
}

void AccountPolicy::set(std::shared_ptr<const Accounts> accounts) {
  const std::scoped_lock lock(mutex_);
  accounts_.swap(accounts);
}

}  // namespace meseta::accounts
