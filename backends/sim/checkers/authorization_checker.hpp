// AuthorizationChecker is the check that a master does nothing that ACLs or a module deny.
//
// It does not look at refusals, but at what a master does: it sends a task to an agent, registers a
// framework or an agent, lets an agent convert resources, or writes a record for an operator's
// call. For each of these the checker evaluates the ACLs itself, in the simplest way.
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
  // The books are shown each event first.
  AuthorizationChecker(const LeaderBooks& books, Acls acls,
                       std::shared_ptr<const AuthorizationPolicy> policy = nullptr)
      : books_(books), acls_(std::move(acls)), policy_(std::move(policy)) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void ask(const Text& principal, Action action, const std::optional<Text>& object,
           const char* what, Time now) const;
  void runs(FrameworkId framework, const TaskInfo& task, Time now) const;
  void subscribes(FrameworkId framework, Time now) const;
  void converts(const ApplyOperation& message, const Event& event, Time now) const;
  void writes(const Event& event, Time now) const;

  const LeaderBooks& books_;
  Acls acls_;
  std::shared_ptr<const AuthorizationPolicy> policy_;  // Of a module, or null.
  std::map<SessionId, Text> agents_;                   // The principals of RegisterAgent.
};

}  // namespace meseta
