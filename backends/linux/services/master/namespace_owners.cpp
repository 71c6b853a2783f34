#include "backends/linux/services/master/namespace_owners.hpp"

#include "backends/linux/accounts/accounts.hpp"

namespace meseta {

NamespaceOwners NamespaceOwners::of(const accounts::Accounts* all) {
  constexpr std::size_t kDigestBytes = 32;
  if (all == nullptr) return {};
  NamespaceOwners owners{.has_accounts = true, .is_known = !all->all.empty()};
  for (const auto& [name, account] : all->all) {
    if (account->rights.role != accounts::Role::Team) continue;
    for (const std::string& space : account->rights.namespaces) owners.teams[space] += name + "/";
  }
  for (auto& [space, names] : owners.teams)
    names = accounts::hash_of(names).substr(0, kDigestBytes);
  return owners;
}

std::string NamespaceOwners::teams_of(const std::string& space) const {
  const auto found = teams.find(space);
  return found == teams.end() ? "" : found->second;
}

std::optional<std::string> NamespaceOwners::owner_of(const Question& asked) const {
  if (!has_accounts) return "principal " + asked.principal;
  if (!is_known) return std::nullopt;
  if (const std::string present = teams_of(asked.space); !present.empty())
    return "teams " + present;
  return asked.last_teams.empty() ? "admins" : "former teams " + asked.last_teams;
}

}  // namespace meseta
