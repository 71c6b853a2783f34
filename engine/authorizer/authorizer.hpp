// Authorizer decides whether a subject may perform an action on an object.
//
// Among the action's ACLs, the first that matches both the subject and the object decides (see
// rule.hpp). If no ACL matches, the setting `permissive` decides. So specific ACLs must come before
// general ones:
//
//     run_tasks   principals: foo    users: guest      foo may run tasks as guest,
//                 principals: foo    users: NONE       but not as another user
//                 principals: NONE   users: root       no other principal may run them as root
//                                                      otherwise: permissive
//
// Unauthenticated subjects match only ANY and NONE. Without ACLs everything is permitted, except to
// subjects that have claims but no principal (see claims.hpp).
//
// set() replaces either all ACLs or, on an error, none. permits() scans all ACLs of the action, so
// use an Approver for frequent checks.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <utility>

#include "engine/authorizer/acls.hpp"
#include "engine/authorizer/approver.hpp"
#include "engine/authorizer/limits.hpp"
#include "engine/authorizer/rule.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class Authorizer {
 public:
  // If `policy` is not null, a request needs its permission in addition to that of the ACLs.
  explicit Authorizer(const AclLimits& limits = {},
                      std::shared_ptr<const AuthorizationPolicy> policy = nullptr)
      : limits_(limits), policy_(std::move(policy)) {}

  // Replaces all ACLs. If validate_acls() rejects `acls`, returns its error and keeps the current
  // ACLs.
  [[nodiscard]] Result<void> set(const Acls& acls);

  [[nodiscard]] bool permits(const Subject& subject, Action action, const Object& object) const;
  // Returns true if an ACL explicitly permits the action. Unlike permits(), this denies a request
  // that no ACL matches, even if the ACLs are `permissive`.
  [[nodiscard]] bool grants(const Subject& subject, Action action, const Object& object) const;

  [[nodiscard]] Approver approver(const Subject& subject, Action action) const;

  // Returns a counter that is incremented each time the ACLs are replaced.
  [[nodiscard]] std::uint64_t version() const { return version_; }

 private:
  [[nodiscard]] bool acls_permit(const Subject& subject, Action action, const Object& object) const;

  AclLimits limits_;
  std::shared_ptr<const AuthorizationPolicy> policy_;
  bool permissive_ = true;
  std::uint64_t version_ = 0;
  std::array<Rules, kActions> rules_;  // For each action, its rules in the order of the ACLs.
};

}  // namespace meseta
