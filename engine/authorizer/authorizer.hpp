// Authorizer is the component that decides whether a subject may apply an action to an object.
//
// The first ACL of the action that matches both subject and object decides (rule.hpp). If none
// matches, the result is `permissive`. So put specific ACLs before general ones:
//
//     run_tasks   principals: foo    users: guest      foo may run tasks as guest,
//                 principals: foo    users: NONE       but not as another user
//                 principals: NONE   users: root       no other principal may run them as root
//                                                      otherwise: permissive
//
// Unauthenticated subjects match only ANY and NONE. Without ACLs everything is permitted, except
// for subjects with claims but no principal.
//
// Either all ACLs are set or none. permits() reads all ACLs of the action. Use an Approver for
// frequent checks.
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
  // What the ACLs permit, `policy` must permit as well.
  explicit Authorizer(const AclLimits& limits = {},
                      std::shared_ptr<const AuthorizationPolicy> policy = nullptr)
      : limits_(limits), policy_(std::move(policy)) {}

  // Refuses ACLs that validate_acls() refuses. Then nothing changes.
  [[nodiscard]] Result<void> set(const Acls& acls);

  [[nodiscard]] bool permits(const Subject& subject, Action action, const Object& object) const;
  // As permits(), but an ACL must match, whatever `permissive` is.
  [[nodiscard]] bool grants(const Subject& subject, Action action, const Object& object) const;

  [[nodiscard]] Approver approver(const Subject& subject, Action action) const;

  // Grows each time ACLs are set.
  [[nodiscard]] std::uint64_t version() const { return version_; }

 private:
  [[nodiscard]] bool acls_permit(const Subject& subject, Action action, const Object& object) const;

  AclLimits limits_;
  std::shared_ptr<const AuthorizationPolicy> policy_;
  bool permissive_ = true;
  std::uint64_t version_ = 0;
  std::array<Rules, kActions> rules_;  // By action, in order.
};

}  // namespace meseta
