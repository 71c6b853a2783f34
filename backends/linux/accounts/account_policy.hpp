// AccountPolicy answers the questions of a master's authorizer according to the rights of accounts.
//
// The framework of a namespace has its own principal, so that it keeps working when the accounts
// that changed the namespace are removed. That principal may do everything that a services file can
// ask for. Instead of the framework, the caller who makes each change is checked. The users that a
// task may run as depend on the task's image, so task_limits.hpp checks the user.
#pragma once

#include <memory>
#include <mutex>

#include "backends/linux/accounts/accounts.hpp"
#include "engine/authorizer/acls.hpp"
#include "engine/authorizer/authorization_policy.hpp"

namespace meseta::accounts {

[[nodiscard]] bool permits(const Accounts& accounts, const AccessRequest& request);

// Returns the principals of the frameworks whose tasks the team `account` may read and enter.
[[nodiscard]] Names owners_of(const Account& account);

// Returns true if `team` owns the framework that has the given principal. `space` is the name of
// the namespace that the framework runs, or empty if it runs no namespace.
[[nodiscard]] bool owns_framework(const Account& team, std::string_view principal,
                                  std::string_view space);

// Some actions are denied unless an ACL matches them. This function adds ACLs that permit these
// actions to everyone, so that the policy alone decides.
void defer_to_policy(Acls& acls);

// An authorization policy that is based on the current accounts. It is thread-safe. After set(),
// the caller must set the ACLs again, because authorizers cache their answers until the ACLs are
// set.
class AccountPolicy final : public AuthorizationPolicy {
 public:
  // If `also` is not null, a request is permitted only if that policy permits it too.
  explicit AccountPolicy(std::shared_ptr<const AuthorizationPolicy> also)
      : extra_policy_(std::move(also)) {}

  [[nodiscard]] Result<bool> permits(const AccessRequest& request) const override;

  [[nodiscard]] std::shared_ptr<const Accounts> get() const;
  void set(std::shared_ptr<const Accounts> accounts);

 private:
  const std::shared_ptr<const AuthorizationPolicy> extra_policy_;
  mutable std::mutex mutex_;
  std::shared_ptr<const Accounts> accounts_ = std::make_shared<const Accounts>();
};

}  // namespace meseta::accounts
