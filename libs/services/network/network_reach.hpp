// Reach is the rule that says which services in the private network can connect to which other
// services.
//
// Each service carries a list of labels, and admits a list of labels. A connection is allowed if
// the receiver admits a label that the sender carries. Both lists are derived from the service's
// own NetworkEntry, so pairs of services or namespaces never need to be compared.
//
//   1. Two services of one namespace reach each other if they share a network.
//   2. A service without `networks` is in NAMESPACE_default, and in PROJECT_default.
//   3. Networks with the same name connect namespaces that have the same owner. The exception is a
//      network that is private to its project in both namespaces, because one project can be
//      deployed twice.
//   4. Networks with the same name also connect two services that list each other's namespace in
//      `shared_with`. Such an agreement gives no access to a third namespace.
//   5. `allow` admits all services of a namespace, except those with only internal networks.
#pragma once

#include <string>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::services {

struct Reach {
  struct Admission {
    std::string label;
    // The network through which the label is admitted. Empty if the key `allow` admits the label.
    std::string network;
  };

  // The labels that the service's outgoing connections carry. The label that another service's
  // `allow` admits is the plain name of the namespace. All other labels contain a slash.
  std::vector<std::string> carried;
  std::vector<Admission> admitted;
};

[[nodiscard]] Reach reach_of(const NetworkEntry& entry);

// Returns the project whose name is the prefix of the service's network names. Returns an empty
// string if the networks are named after the service's namespace.
[[nodiscard]] std::string network_project_of(const Service& service);
// Returns the key by which networks are compared, so two names with equal keys mean the same
// network. Punctuation before `_default` is ignored, because Docker and Meseta derive different
// names from a folder such as `my_app`.
[[nodiscard]] std::string network_key(const std::string& name);
// Returns the networks that a service has joined, or its default networks if it names none.
[[nodiscard]] std::vector<JoinedNetwork> networks_of(const std::string& space,
                                                     const NetworkEntry::Membership& joins);
// Returns true if the network is not external, and is named after the project or the namespace.
[[nodiscard]] bool is_private_to_project(const JoinedNetwork& network, const std::string& space,
                                         const std::string& project);
// Returns true if a service with these `networks` has no connection to the outside.
[[nodiscard]] bool are_all_internal(const std::vector<JoinedNetwork>& networks);

}  // namespace meseta::services
