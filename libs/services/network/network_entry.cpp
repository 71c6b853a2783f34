#include "services/network/network_entry.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/try.hpp"
#include "services/network/address_book.hpp"
#include "services/network/network_messages.hpp"
#include "services/network/network_reach.hpp"

namespace meseta::services {

namespace {

Result<void> check_network_names(const State& state) {
  std::map<std::string, const Service*> owners;
  for (const Service& service : state.services) {
    if (service.removed || !service.target.task.private_network || service.terms.job) continue;
    std::vector<std::string> names = service.terms.aliases;
    names.push_back(service.name);
    for (std::uint32_t i = 0; service.has_data() && i < service.terms.instances; ++i)
      names.push_back(service.name + "-" + std::to_string(i));
    for (const std::string& name : names) {
      const Service* const owner = owners.try_emplace(name, &service).first->second;
      if (owner == &service) continue;
      return refuse("'" + owner->name + "' and '" + service.name + "' both have the name '" + name +
                    "' in the private network; expected unique names");
    }
  }
  return {};
}

// Fills in `entry.membership`. An alias that the service has in all networks is not repeated in the
// lists of the individual networks.
void add_membership(const Service& service, NetworkEntry& entry) {
  entry.membership = {.project = network_project_of(service),
                      .networks = service.terms.networks,
                      .accepted_namespaces = service.terms.calls,
                      .pending_consent = service.terms.pending_consent};
  if (entry.membership.networks.empty()) return;
  std::set<std::string> aliases(entry.aliases.begin(), entry.aliases.end());
  for (JoinedNetwork& network : entry.membership.networks) {
    std::erase_if(network.aliases, [&](const std::string& alias) {
      return service.removed || alias == service.name ||
             std::ranges::count(service.terms.aliases, alias) > 0;
    });
    aliases.insert(network.aliases.begin(), network.aliases.end());
  }
  entry.aliases.assign(aliases.begin(), aliases.end());
  // As in Docker, a service that has only internal networks publishes no ports.
  if (are_all_internal(entry.membership.networks)) entry.published.clear();
}

Result<void> check_joined_networks(const State& state, const Service& service) {
  const std::vector<JoinedNetwork>& networks = service.terms.networks;
  // Check the names again here. A state that was handed over has not been validated by the reader
  // of services files, and agents discard an update that has an invalid name.
  if (!has_valid_names({.project = service.project.name, .networks = networks}))
    return refuse("'" + service.name +
                  "' has a project, a network or an alias with an invalid name");
  if (service.removed || networks.empty()) return {};
  const auto is_shared = [&](const JoinedNetwork& one) {
    return std::ranges::count(networks, one.name, &JoinedNetwork::name) > 0;
  };
  for (const std::string& name : service.target.task.uses) {
    const Service* const used = state.find(name);
    if (used == nullptr || used->terms.networks.empty() ||
        !used->terms.allowed_namespaces.empty() ||
        std::ranges::any_of(used->terms.networks, is_shared))
      continue;
    return refuse("'" + service.name + "' uses '" + name +
                  "', but they share no network; expected a common entry in networks");
  }
  return {};
}

}  // namespace

std::optional<NetworkEntry> network_entry_of(const std::string& space, const Service& service) {
  const auto is_member = [](const Instance& one) { return one.private_address != 0; };
  const bool has_name =
      !service.removed && service.address != 0 && service.target.task.private_network;
  if (!has_name && std::none_of(service.instances.begin(), service.instances.end(), is_member))
    return std::nullopt;
  NetworkEntry entry{.space = space,
                     .service = service.name,
                     .address = service.address,
                     .aliases = service.terms.aliases,
                     .allowed = service.terms.allowed_namespaces,
                     .published = service.terms.published,
                     .is_single = service.terms.instances == 1 && !service.terms.everywhere};
  add_membership(service, entry);
  for (const Ip address : service.index_addresses) entry.indexes.push_back({address});
  std::set<std::string> listed;
  if (!service.terms.job) {
    for (Address& one : listed_addresses(service)) listed.insert(std::move(one.task));
  }
  for (const Instance& one : service.instances) {
    if (!is_member(one)) continue;
    entry.members.push_back(
        {one.private_address, one.agent.word(), listed.contains(one.task.str())});
    if (one.index < entry.indexes.size()) entry.indexes[one.index].member = one.private_address;
  }
  return entry;
}

Result<void> check_private_network(const State& state) {
  TRY(check_network_names(state));
  std::map<std::uint32_t, const Service*> publishers;
  // The total number of indexes with an address. It is limited because indexes keep their
  // addresses, and all namespaces share one address range.
  std::size_t indexes = 0;
  for (const Service& service : state.services) {
    const bool has_indexes = service.has_data() && service.target.task.private_network;
    indexes += std::max<std::size_t>(service.index_addresses.size(),
                                     has_indexes ? service.terms.instances : 0);
    if (indexes > kInstancesMax)
      return refuse(
          "services with data have used more than 10000 instance indexes in total; remove one of "
          "these services and its data");
    TRY(check_joined_networks(state, service));
    if (service.removed) continue;
    for (const PublishedPort& port : service.terms.published) {
      const Service* const other = publishers.try_emplace(port.key(), &service).first->second;
      if (other == &service) continue;
      return refuse("'" + other->name + "' and '" + service.name + "' both publish the port " +
                    port_text(port.key()) + "; expected each port to be published only once");
    }
    if (service.target.task.private_network) continue;
    for (const std::string& name : state.services_used_by(service.target.task)) {
      const Service* const used = state.find(name);
      if (used == nullptr || used->removed || !used->target.task.private_network) continue;
      return refuse("'" + service.name + "' uses '" + name +
                    "', which is in the private network; expected both services in that network");
    }
  }
  return {};
}

std::string port_text(std::uint32_t key) {
  return std::to_string(key & UINT16_MAX) + (key > UINT16_MAX ? "/udp" : "");
}

}  // namespace meseta::services
