// A ServicesCaller is the client of one request below /services.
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
  std::string principal;     // Empty: it has not authenticated.
  bool must_log_in = false;  // For changes.
  // The master can authenticate nobody, so any framework can claim any principal.
  bool unverified = false;
  std::optional<accounts::Rights> rights = {};  // By its account or by --teams.
  // The accounts of the cluster, or the teams of --teams. Null if it has neither.
  std::shared_ptr<const accounts::Accounts> all_accounts = {};

  // Returns the teams that may not deploy in the namespace.
  [[nodiscard]] std::set<std::string> outsiders(const std::string& space) const {
    std::set<std::string> teams;
    if (!all_accounts) return teams;
    for (const auto& [name, account] : all_accounts->all) {
      const accounts::Rights& its = account->rights;
      if (its.role == accounts::Role::Team && !accounts::has_name(its.namespaces, space))
        teams.insert(name);
    }
    return teams;
  }

  // The owner and the user of a namespace that it creates. `own_user`: on its own machine.
  [[nodiscard]] std::string new_owner(const std::string& space) const {
    return rights && !rights->by_flag ? accounts::namespace_principal(space) : principal;
  }
  [[nodiscard]] std::string new_user(const std::string& own_user) const {
    if (!rights || rights->role != accounts::Role::Team) return own_user;
    return rights->users.empty() ? "nobody" : rights->users.front();
  }

  [[nodiscard]] NamespaceAccess access(const std::string& space, const std::string& owner,
                                       const std::string& user = "") const {
    return {*authorizer, {space, owner, user, unverified ? owner : principal, rights}};
  }

  // Nothing if it may change this namespace.
  [[nodiscard]] std::optional<HttpResponse> refusal(const std::string& space,
                                                    const std::string& owner) const {
    if (access(space, owner).may_change()) return std::nullopt;
    if (rights)
      return refused(403, (rights->by_flag ? "the team " : "the account ") + principal +
                              " may not deploy in '" + space + "'");
    return refused(403, "the namespace '" + space + "' " +
                            (owner.empty() ? "has no owner" : "belongs to another principal") +
                            ", and no ACL of change_namespaces admits the caller");
  }
};

}  // namespace meseta
