// NamespaceOwners say which namespaces have the same owner, so that a network joins them without an
// agreement.
//
// Without accounts, the owner of a namespace is its principal. With accounts, it is the set of the
// teams that may deploy there, so no team gets into a network by way of a namespace that it shares.
// The admins own the namespaces that no team has.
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
  bool is_known = true;  // False while a master with accounts has not read them.
  std::map<std::string, std::string> teams = {};  // A digest of their names, by namespace.

  // `all` is null in a cluster without accounts.
  [[nodiscard]] static NamespaceOwners of(const accounts::Accounts* all);

  // Returns an empty text if no team may deploy in the namespace.
  [[nodiscard]] std::string teams_of(const std::string& space) const;

  struct Question {
    const std::string& space;
    const std::string& principal;
    // The latest teams_of() that was not empty. What a removed team has left running must not get
    // into the networks of the admins.
    const std::string& last_teams;
  };
  // Returns the owner for services::NetworkEntry::Joins.
  [[nodiscard]] std::optional<std::string> owner_of(const Question& asked) const;

  friend bool operator==(const NamespaceOwners&, const NamespaceOwners&) = default;
};

}  // namespace meseta
