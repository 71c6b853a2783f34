#include "services/network/network_reach.hpp"

#include <algorithm>

namespace meseta::services {

namespace {

constexpr std::string_view kDefaultNetworkSuffix = "_default";

std::string without_punctuation(std::string name) {
  std::erase_if(name, [](char c) { return c == '-' || c == '_' || c == '.'; });
  return name;
}

bool is_network_named_after(const std::string& network, const std::string& project) {
  const std::string wanted = without_punctuation(project);
  for (std::size_t end = 1; end < network.size(); ++end) {
    const bool ends_prefix = network[end] == '_' || network[end] == '.';
    if (ends_prefix && without_punctuation(network.substr(0, end)) == wanted) return true;
  }
  return false;
}

}  // namespace

std::string network_project_of(const Service& service) {
  // If the service lists networks, keep the project's name. The conversion from Compose may have
  // named these networks before the user chose another namespace.
  return service.project.names_namespace && service.terms.networks.empty() ? ""
                                                                           : service.project.name;
}

std::string network_key(const std::string& name) {
  if (!name.ends_with(kDefaultNetworkSuffix)) return name;
  return without_punctuation(name.substr(0, name.size() - kDefaultNetworkSuffix.size()))
      .append(kDefaultNetworkSuffix);
}

std::vector<JoinedNetwork> networks_of(const std::string& space,
                                       const NetworkEntry::Membership& joins) {
  if (!joins.networks.empty()) return joins.networks;
  std::vector<JoinedNetwork> defaults{{.name = space + std::string(kDefaultNetworkSuffix)}};
  if (!joins.project.empty() && joins.project != space)
    defaults.push_back({.name = joins.project + std::string(kDefaultNetworkSuffix)});
  return defaults;
}

bool is_private_to_project(const JoinedNetwork& network, const std::string& space,
                           const std::string& project) {
  return !network.external && (is_network_named_after(network.name, space) ||
                               (!project.empty() && is_network_named_after(network.name, project)));
}

bool are_all_internal(const std::vector<JoinedNetwork>& networks) {
  return !networks.empty() && std::ranges::all_of(networks, &JoinedNetwork::internal);
}

// In a label, only the owner's name can contain a slash. That name comes last, so different inputs
// never produce the same label.
Reach reach_of(const NetworkEntry& entry) {
  const NetworkEntry::Membership& joins = entry.membership;
  const std::vector<JoinedNetwork> networks = networks_of(entry.space, joins);
  Reach reach;
  const auto meet = [&](const JoinedNetwork& network, const std::string& label) {
    reach.carried.push_back(label);
    reach.admitted.push_back({label, network.name});
  };
  // The labels of the service's own namespace come first, because routers try the labels in order
  // and most connections stay within a namespace.
  for (const JoinedNetwork& one : networks) meet(one, network_key(one.name) + "/" + entry.space);
  for (const JoinedNetwork& one : networks) {
    const std::string key = network_key(one.name);
    for (const std::string& other : one.shared_with) {
      meet(one,
           key + "/agreed/" + std::min(entry.space, other) + "/" + std::max(entry.space, other));
    }
    if (!joins.owner) continue;
    const std::string open = key + "/open/" + *joins.owner;
    const std::string of_project = key + "/project/" + *joins.owner;
    if (is_private_to_project(one, entry.space, joins.project)) {
      reach.carried.push_back(of_project);
      reach.admitted.push_back({open, one.name});
    } else {
      meet(one, open);
      reach.admitted.push_back({of_project, one.name});
    }
  }
  if (!are_all_internal(networks)) reach.carried.push_back(entry.space);
  for (const std::string& space : entry.allowed) reach.admitted.push_back({space, ""});
  return reach;
}

}  // namespace meseta::services
