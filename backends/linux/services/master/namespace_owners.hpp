// NamespaceOwners determines which namespaces have the same owner. A network can connect such
// namespaces without their explicit consent.
//
// Without accounts, the owner of a namespace is its principal. With accounts, the owner is the set
// of teams that may deploy in the namespace, so that a team cannot enter another team's network
// through a namespace that they share. The admins own the namespaces in which no team may deploy.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace meseta {

namespace accounts {
struct Accounts;
}

struct NamespaceOwners {
  bool has_accounts = false;
  bool is_known = true;  // False while a master with accounts has not loaded the accounts yet.
  // For each namespace, a digest of the names of the teams that may deploy in it.
  std::map<std::string, std::string> teams = {};

  // Computes the owners from the accounts. `all` is null in a cluster without accounts.
  [[nodiscard]] static NamespaceOwners of(const accounts::Accounts* all);

  // Returns the digest of the teams that may deploy in the namespace, or an empty string if no team
  // may.
  [[nodiscard]] std::string teams_of(const std::string& space) const;

  struct Question {
    const std::string& space;
    const std::string& principal;
    // The last non-empty result of teams_of() for the namespace. It keeps the services that a
    // removed team has left running out of the admins' networks.
    const std::string& last_teams;
  };
  // Returns the owner of the namespace for services::NetworkEntry::Membership, or nullopt while the
  // accounts are not loaded.
  [[nodiscard]] std::optional<std::string> owner_of(const Question& asked) const;

  friend bool operator==(const NamespaceOwners&, const NamespaceOwners&) = default;
};

}  // namespace meseta
