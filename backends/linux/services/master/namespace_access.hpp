// NamespaceAccess is what one caller may do in one namespace.
//
// The master authorizes each launch and each operation for the owner, as for any framework. That
// says nothing about other callers, and comes too late for a clear answer. So a change is checked
// before it is made, for both.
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
    std::string owner;   // A principal. Empty: the namespace is open to all.
    std::string user;    // Of tasks that name none.
    std::string caller;  // A principal, or empty.
    std::optional<accounts::Rights> rights = {};  // Of the caller, by its account or by --teams.
  };

  NamespaceAccess(const Authorizer& authorizer, Parties parties)
      : authorizer_(authorizer), parties_(std::move(parties)) {}

  [[nodiscard]] bool may_see() const;
  [[nodiscard]] bool may_change() const;
  // Removes from a Compose project what the caller may not set, and what it can run without.
  void leave_out_ungranted(services::Stack& stack) const;
  // Returns the value of Terms::unagreed after a change of this caller. See name_consent.hpp.
  [[nodiscard]] std::vector<std::string> unagreed_names(const std::string& service,
                                                        const services::Terms& next,
                                                        const services::Terms* present) const;
  // `state` is that before the change.
  [[nodiscard]] Result<void> check(const services::Change& change,
                                   const services::State& state) const;
  // For all that this service can launch without a further change.
  [[nodiscard]] Result<void> check_running(const services::Service& service) const;

 private:
  [[nodiscard]] bool has_account() const { return parties_.rights && !parties_.rights->by_flag; }
  [[nodiscard]] bool is_granted(Action action) const;
  [[nodiscard]] Result<void> need(Action action, const std::string& object,
                                  const std::string& service, const std::string& deed) const;
  [[nodiscard]] Result<void> need_role(const std::string& service, const std::string& role) const;
  [[nodiscard]] Result<void> check_task(const std::string& service, const services::TaskSpec& task,
                                        std::span<const services::PublishedPort> ports = {}) const;
  [[nodiscard]] Result<void> check_subject(services::Change::Kind kind, std::uint32_t version,
                                           const services::Service& service) const;

  const Authorizer& authorizer_;
  Parties parties_;
};

}  // namespace meseta
