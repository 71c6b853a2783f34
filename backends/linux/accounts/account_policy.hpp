// AccountPolicy is the rights of accounts, as the authorizer of a master asks for them.
//
// The framework of a namespace has a principal of its own, so it outlasts the accounts that change
// it. That principal may do all that a services file can ask for: the caller of each change is
// checked instead. Which users a task may have depends on its image, so task_limits.hpp decides it.
#pragma once

#include <memory>
#include <mutex>

#include "backends/linux/accounts/accounts.hpp"
#include "engine/authorizer/acls.hpp"
#include "engine/authorizer/authorization_policy.hpp"

namespace meseta::accounts {

[[nodiscard]] bool permits(const Accounts& accounts, const AccessRequest& request);

// The principals of the frameworks whose tasks a team may read and enter.
[[nodiscard]] Names owners_of(const Account& account);

// Returns true if the framework is one of the team's. `space` is the name of the namespace that it
// runs, or empty if it runs none.
[[nodiscard]] bool owns_framework(const Account& team, std::string_view principal,
                                  std::string_view space);

// Some actions need an ACL that matches. This adds one for all, so that the policy decides.
void leave_to_policy(Acls& acls);

// Thread-safe. After set(), the ACLs must be set again, as authorizers keep answers until then.
class AccountPolicy final : public AuthorizationPolicy {
 public:
  // `also`, if there is one, must permit as well.
  explicit AccountPolicy(std::shared_ptr<const AuthorizationPolicy> also)
      : also_(std::move(also)) {}

  [[nodiscard]] Result<bool> permits(const AccessRequest& request) const override;

  [[nodiscard]] std::shared_ptr<const Accounts> get() const;
  void set(std::shared_ptr<const Accounts> accounts);

 private:
  const std::shared_ptr<const AuthorizationPolicy> also_;
  mutable std::mutex mutex_;
  std::shared_ptr<const Accounts> accounts_ = std::make_shared<const Accounts>();
};

}  // namespace meseta::accounts
