// NamespaceAccess decides what one caller may do in one namespace.
//
// The master authorizes each launch and each operation for the namespace's owner, as it does for
// any framework. But that check ignores other callers, and comes too late to give the caller a
// clear answer. So each change is also checked before it is made, for both the caller and the
// owner.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <utility>

#include "backends/linux/accounts/rights.hpp"
#include "engine/authorizer/authorizer.hpp"
#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta {

class NamespaceAccess {
 public:
  struct Parties {
    std::string space;
    // The principal that owns the namespace. If empty, the namespace is open to all callers.
    std::string owner;
    std::string user;    // The user that a task runs as if it names no user.
    std::string caller;  // The caller's principal, or empty if the caller has none.
    // The caller's rights, from its account or from --teams. Nullopt if neither applies.
    std::optional<accounts::Rights> rights = {};
  };

  NamespaceAccess(const Authorizer& authorizer, Parties parties)
      : authorizer_(authorizer), parties_(std::move(parties)) {}

  [[nodiscard]] bool may_see() const;
  [[nodiscard]] bool may_change() const;
  // Removes the sysctls from a Compose project that the caller may not set and that the project can
  // run without.
  void drop_denied_sysctls(services::Stack& stack) const;
  // Returns the value of Terms::pending_consent after this caller changes the service's terms from
  // `present` to `next`. See name_consent.hpp.
  [[nodiscard]] std::vector<std::string> unagreed_names(const std::string& service,
                                                        const services::Terms& next,
                                                        const services::Terms* present) const;
  // Returns an error if the caller or the owner lacks a right that `change` needs. `state` is the
  // state before the change.
  [[nodiscard]] Result<void> check(const services::Change& change,
                                   const services::State& state) const;
  // Returns an error if the caller or the owner may not run a task that this service can launch
  // without a further change.
  [[nodiscard]] Result<void> check_running(const services::Service& service) const;

 private:
  [[nodiscard]] bool has_account() const {
    return parties_.rights && !parties_.rights->from_teams_flag;
  }
  [[nodiscard]] bool is_granted(Action action) const;
  [[nodiscard]] Result<void> require(Action action, const std::string& object,
                                     const std::string& service, const std::string& deed) const;
  [[nodiscard]] Result<void> require_role(const std::string& service,
                                          const std::string& role) const;
  [[nodiscard]] Result<void> check_task(const std::string& service, const services::TaskSpec& task,
                                        std::span<const services::PublishedPort> ports = {}) const;
  [[nodiscard]] Result<void> check_subject(services::Change::Kind kind, std::uint32_t version,
                                           const services::Service& service) const;

  const Authorizer& authorizer_;
  Parties parties_;
};

}  // namespace meseta
