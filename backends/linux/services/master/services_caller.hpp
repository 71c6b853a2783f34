// A ServicesCaller is the client of one request below /services.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/services/master/namespace_access.hpp"
#include "backends/linux/services/master/namespace_answers.hpp"

namespace meseta {

struct ServicesCaller {
  const Authorizer* authorizer = nullptr;
  std::string principal;     // Empty: it has not authenticated.
  bool must_log_in = false;  // For changes.
  // The master can authenticate nobody, so any framework can claim any principal.
  bool unverified = false;

  [[nodiscard]] NamespaceAccess access(const std::string& space, const std::string& owner,
                                       const std::string& user = "") const {
    return {*authorizer, {space, owner, user, unverified ? owner : principal}};
  }

  // Nothing if it may change this namespace.
  [[nodiscard]] std::optional<HttpResponse> refusal(const std::string& space,
                                                    const std::string& owner) const {
    if (access(space, owner).may_change()) return std::nullopt;
    return refused(403, "the namespace '" + space + "' " +
                            (owner.empty() ? "has no owner" : "belongs to another principal") +
                            ", and no ACL of change_namespaces admits the caller");
  }
};

}  // namespace meseta
