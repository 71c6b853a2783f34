// Reach is the rule that says which services of the private network reach which others.
//
// Each service carries some labels and admits some labels. A connection passes if its receiver
// admits a label that its sender carries. Both lists follow from the entry of the service alone, so
// nobody compares pairs of services or of namespaces.
//
//   1. Two services of one namespace reach each other if they share a network.
//   2. A service without `networks` is in NAMESPACE_default, and in PROJECT_default.
//   3. A network of one name joins namespaces that have the same owner. The exception is a network
//      that is private to its project in both, because one project can be deployed twice.
//   4. It also joins two services that list each other's namespace in `shared_with`. Such an
//      agreement gives nothing to a third namespace.
//   5. `allow` admits all services of a namespace, except those with only internal networks.
#pragma once

#include <string>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::services {

struct Reach {
  struct Admission {
    std::string label;
    std::string network;  // Empty if `allow` admits the label.
  };

  // The label that `allow` admits is the name of the namespace. All other labels have a slash.
  std::vector<std::string> carried;
  std::vector<Admission> admitted;
};

[[nodiscard]] Reach reach_of(const NetworkEntry& entry);

// Returns the project after which the networks of the service are named, or an empty text if they
// are named after its namespace.
[[nodiscard]] std::string network_project_of(const Service& service);
// Networks are the same if this is equal. Docker and Meseta make different names of a folder such
// as `my_app`, so punctuation before `_default` does not count.
[[nodiscard]] std::string network_key(const std::string& name);
// Returns `networks` of the service, or else its default networks.
[[nodiscard]] std::vector<JoinedNetwork> networks_of(const std::string& space,
                                                     const NetworkEntry::Joins& joins);
// Returns true if the network is not external, and is named after the project or the namespace.
[[nodiscard]] bool is_private_to_project(const JoinedNetwork& network, const std::string& space,
                                         const std::string& project);
// Returns true if a service with these `networks` has no connection to the outside.
[[nodiscard]] bool are_all_internal(const std::vector<JoinedNetwork>& networks);

}  // namespace meseta::services
