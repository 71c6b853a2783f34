#include "services/network/network_directory.hpp"

#include <algorithm>
#include <utility>

#include "services/network/network_reach.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

bool joins_networks(const Service& service) {
  return !service.removed && service.target.task.private_network;
}

Condition unjoined_network(const JoinedNetwork& network, const std::string& what,
                           std::string remedy) {
  return {ConditionKind::MayNotWork, "the network " + network.name + " " + what, std::move(remedy),
          network.name};
}

}  // namespace

void NetworkDirectory::update_users(const std::string& space, const Space& entry, bool present) {
  const auto note = [&](std::map<Owner, std::set<std::string>>& by_owner) {
    std::set<std::string>& spaces = by_owner[entry.owner];
    present ? void(spaces.insert(space)) : void(spaces.erase(space));
    if (spaces.empty()) by_owner.erase(entry.owner);
  };
  for (const auto& [network, use] : entry.uses) {
    Users& users = users_[network];
    note(users.all);
    if (use.is_open) note(users.open);
    if (use.is_internal) note(users.internal);
    for (const auto& [owner, spaces] : users.all) changed_.insert(spaces.begin(), spaces.end());
    if (users.all.empty()) users_.erase(network);
  }
}

void NetworkDirectory::put(const std::string& space, const Owner& owner, const State& state) {
  Space next{.owner = owner};
  for (const Service& service : state.services) {
    if (!joins_networks(service)) continue;
    const std::string project = network_project_of(service);
    for (const JoinedNetwork& one : networks_of(space, {owner, project, service.terms.networks})) {
      Use& use = next.uses[network_key(one.name)];
      use.is_open = use.is_open || !is_private_to_project(one, space, project);
      use.is_declared = use.is_declared || !one.external;
      use.is_internal = use.is_internal || (one.internal && !one.external);
      use.projects.insert(service.project.name);
      use.shared_with.insert(one.shared_with.begin(), one.shared_with.end());
    }
  }
  Space& known = spaces_[space];
  if (known.owner != next.owner || known.uses != next.uses) {
    update_users(space, known, false);
    known = std::move(next);
    update_users(space, known, true);
  }
  if (!known.uses.empty()) return;
  spaces_.erase(space);
  changed_.erase(space);
}

const NetworkDirectory::Use* NetworkDirectory::use_of(const std::string& space,
                                                      const std::string& network) const {
  const auto entry = spaces_.find(space);
  if (entry == spaces_.end()) return nullptr;
  const auto use = entry->second.uses.find(network_key(network));
  return use == entry->second.uses.end() ? nullptr : &use->second;
}

// Returns another namespace with the same owner that uses the network, or an empty string if there
// is none.
std::string NetworkDirectory::partner_of(const std::string& space, const std::string& network,
                                         bool only_open) const {
  const Owner& owner = spaces_.at(space).owner;
  const Users& users = users_.at(network_key(network));
  const auto& by_owner = only_open ? users.open : users.all;
  const auto spaces = by_owner.find(owner);
  if (!owner || spaces == by_owner.end()) return "";
  const auto other =
      std::ranges::find_if(spaces->second, [&](const std::string& one) { return one != space; });
  return other == spaces->second.end() ? "" : *other;
}

// Returns true if the network is defined as internal in this namespace, or in another namespace
// that the network connects to this namespace.
bool NetworkDirectory::is_internal_elsewhere(const std::string& space,
                                             const JoinedNetwork& network) const {
  const Use* const own = use_of(space, network.name);
  if (own == nullptr) return false;
  const Owner& owner = spaces_.at(space).owner;
  if (own->is_internal || (owner && users_.at(network_key(network.name)).internal.contains(owner)))
    return true;
  return std::ranges::any_of(network.shared_with, [&](const std::string& other) {
    const Use* const other_use = use_of(other, network.name);
    return other_use != nullptr && other_use->is_internal && other_use->shared_with.contains(space);
  });
}

// Returns a warning if the service can reach the outside only through external networks that
// another file defines as internal. In Docker, the project that defines a network decides this for
// all services that join it. In Meseta, no file changes what the services of another file can
// reach.
std::optional<Condition> NetworkDirectory::check_egress(
    const std::string& space, const std::vector<JoinedNetwork>& networks) const {
  std::string names;
  for (const JoinedNetwork& one : networks) {
    if (one.internal) continue;
    if (!one.external || !is_internal_elsewhere(space, one)) return std::nullopt;
    names += (names.empty() ? "" : " and ") + one.name;
  }
  if (names.empty()) return std::nullopt;
  return Condition{
      ConditionKind::NotEnforced,
      "it has external access, although another file defines " + names + " as internal",
      "add `internal: true` beside `external` in its own file", "networks"};
}

// Returns a warning if the network does not connect the namespaces that the file expects. The
// result must not reveal whether a namespace of another owner exists, unless that namespace has
// agreed to share the network. `key` is the name of the key `shared_with` as the user's file writes
// it.
std::optional<Condition> NetworkDirectory::check_network(const std::string& space,
                                                         const JoinedNetwork& network,
                                                         const std::string& key) const {
  const Use* const own = use_of(space, network.name);
  if (own == nullptr) return std::nullopt;
  const Owner& owner = spaces_.at(space).owner;
  bool joins = own->is_declared || own->projects.size() > 1 ||
               !partner_of(space, network.name, false).empty();
  for (const std::string& other : network.shared_with) {
    const Use* const other_use = use_of(other, network.name);
    if (other == space || (other_use != nullptr && owner && spaces_.at(other).owner == owner))
      continue;
    joins = true;
    if (other_use != nullptr && other_use->shared_with.contains(space)) continue;
    return unjoined_network(network,
                            "does not join " + other + ", which has not agreed to share it",
                            "add " + space + " to " + key + " of the network in " + other);
  }
  if (!network.external || joins) return std::nullopt;
  return unjoined_network(network, "is external, but joins no other namespace",
                          "deploy the other services that use it; namespaces with different owners "
                          "are joined only if each lists the other in " +
                              key);
}

// Returns a warning if an instance runs on an agent that cannot connect a default network to
// another namespace. The table in abilities/needs.cpp covers this only for services that have
// `networks`.
std::optional<Condition> NetworkDirectory::check_default_networks(
    const std::string& space, const Service& service, const ClusterAbilities& cluster) const {
  for (const JoinedNetwork& network :
       networks_of(space, {.project = network_project_of(service)})) {
    if (use_of(space, network.name) == nullptr) continue;
    const std::string other = partner_of(space, network.name, true);
    if (other.empty()) continue;
    for (const Instance& one : service.instances) {
      const Abilities* const agent = one.live() ? cluster.find(one.agent) : nullptr;
      if (agent == nullptr || !agent->lacks.contains(Ability::NetworkParts)) continue;
      const Abilities::Lack& lack = agent->lacks.at(Ability::NetworkParts);
      return unjoined_network(
          network, "does not join " + other + " on " + one.hostname + " (" + lack.why + ")",
          lack.remedy);
    }
  }
  return std::nullopt;
}

std::vector<Condition> NetworkDirectory::conditions_of(const std::string& space,
                                                       const Service& service,
                                                       const ClusterAbilities* cluster) const {
  std::vector<Condition> all;
  if (!joins_networks(service)) return all;
  const std::vector<JoinedNetwork>& networks = service.terms.networks;
  if (are_all_internal(networks) && !service.terms.published.empty()) {
    all.push_back({ConditionKind::NoEffect,
                   "its ports are not published, because all its networks are internal",
                   "add a network that is not internal", "publish"});
  }
  if (auto found = check_egress(space, networks)) all.push_back(*std::move(found));
  const std::string key = service.project.empty() ? "`shared_with`" : "`x-meseta.shared_with`";
  for (const JoinedNetwork& network : networks) {
    if (auto found = check_network(space, network, key)) all.push_back(*std::move(found));
  }
  if (networks.empty() && cluster != nullptr) {
    if (auto found = check_default_networks(space, service, *cluster))
      all.push_back(*std::move(found));
  }
  return all;
}

}  // namespace meseta::services
