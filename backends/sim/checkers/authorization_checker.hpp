// AuthorizationChecker checks that a master does nothing that the ACLs or an authorization module
// deny.
//
// The checker ignores refusals and looks at what a master does: sending a task to an agent,
// registering a framework or an agent, letting an agent convert resources, or writing a record for
// an operator's call. For each of these actions, the checker evaluates the ACLs itself with a
// simple, independent implementation.
#pragma once

#include <map>
#include <memory>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/authorizer/acls.hpp"
#include "engine/authorizer/authorization_policy.hpp"
#include "engine/event/operation_messages.hpp"

namespace meseta {

class AuthorizationChecker final : public Checker {
 public:
  // `books` must see each event before this checker does.
  AuthorizationChecker(const LeaderBooks& books, Acls acls,
                       std::shared_ptr<const AuthorizationPolicy> policy = nullptr)
      : ledger_(books), acls_(std::move(acls)), policy_(std::move(policy)) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void check_permitted(const Text& principal, Action action, const std::optional<Text>& object,
                       const char* what, Time now) const;
  void check_launch(FrameworkId framework, const TaskInfo& task, Time now) const;
  void check_subscribe(FrameworkId framework, Time now) const;
  void check_operation(const ApplyOperation& message, const Event& event, Time now) const;
  void check_write(const Event& event, Time now) const;

  const LeaderBooks& ledger_;
  Acls acls_;
  // The policy of the authorization module, or null if there is none.
  std::shared_ptr<const AuthorizationPolicy> policy_;
  // The principal that each session gave in its RegisterAgent message.
  std::map<SessionId, Text> agents_;
};

}  // namespace meseta
