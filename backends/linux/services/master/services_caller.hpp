// A ServicesCaller describes the client that has sent a request to a route under /services.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/services/master/namespace_access.hpp"
#include "backends/linux/services/master/namespace_answers.hpp"

namespace meseta {

struct ServicesCaller {
  const Authorizer* authorizer = nullptr;
  std::string principal;     // The caller's principal. Empty if the caller has not authenticated.
  bool must_log_in = false;  // True if the master requires authentication for changes.
  // True if the master has no way to authenticate anyone, so that any framework can claim any
  // principal.
  bool unverified = false;
  // The caller's rights, from its account or from --teams. Nullopt if neither applies.
  std::optional<accounts::Rights> rights = {};
  // The accounts of the cluster, or the teams of --teams. Null if it has neither.
  std::shared_ptr<const accounts::Accounts> all_accounts = {};

  // Returns the teams that may not deploy in the namespace.
  [[nodiscard]] std::set<std::string> excluded_teams(const std::string& space) const {
    std::set<std::string> teams;
    if (!all_accounts) return teams;
    for (const auto& [name, account] : all_accounts->all) {
      const accounts::Rights& account_rights = account->rights;
      if (account_rights.role == accounts::Role::Team &&
          !accounts::has_name(account_rights.namespaces, space))
        teams.insert(name);
    }
    return teams;
  }

  // new_owner() and new_user() return the owner and the default user for a namespace that this
  // caller creates. `own_user` is the caller's user name on its own machine.
  [[nodiscard]] std::string new_owner(const std::string& space) const {
    return rights && !rights->from_teams_flag ? accounts::namespace_principal(space) : principal;
  }
  [[nodiscard]] std::string new_user(const std::string& own_user) const {
    if (!rights || rights->role != accounts::Role::Team) return own_user;
    return rights->users.empty() ? "nobody" : rights->users.front();
  }

  [[nodiscard]] NamespaceAccess access(const std::string& space, const std::string& owner,
                                       const std::string& user = "") const {
    return {*authorizer, {space, owner, user, unverified ? owner : principal, rights}};
  }

  // Returns nullopt if the caller may change the namespace, and a 403 response otherwise.
  [[nodiscard]] std::optional<HttpResponse> refusal(const std::string& space,
                                                    const std::string& owner) const {
    if (access(space, owner).may_change()) return std::nullopt;
    if (rights)
      return refused(403, (rights->from_teams_flag ? "the team " : "the account ") + principal +
                              " may not deploy in '" + space + "'");
    return refused(403, "the namespace '" + space + "' " +
                            (owner.empty() ? "has no owner" : "belongs to another principal") +
                            ", and no change_namespaces ACL allows the caller to change it");
  }
};

}  // namespace meseta
