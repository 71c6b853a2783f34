// NetworkDirectory is the list of the namespaces that name each network. A leader keeps it to tell
// users why a network does not join what they expect. Routers do not need it: see
// network_reach.hpp.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "services/network/network_entry.hpp"

namespace meseta::services {

class NetworkDirectory {
 public:
  using Owner = std::optional<std::string>;  // See NetworkEntry::Joins.

  // Replaces what is known of the namespace. An empty state removes it.
  void put(const std::string& space, const Owner& owner, const State& state);
  // Returns true once after a change that can alter the conditions in this namespace.
  [[nodiscard]] bool take_changed(const std::string& space) { return changed_.erase(space) > 0; }

  // The service must be in the state of the latest put(). `cluster` can be null.
  [[nodiscard]] std::vector<Condition> conditions_of(const std::string& space,
                                                     const Service& service,
                                                     const ClusterAbilities* cluster) const;

 private:
  // What the services of one namespace say about one network.
  struct Use {
    bool is_open = false;      // For some service it is not private to the project.
    bool is_declared = false;  // For some service it is not external.
    bool is_internal = false;  // For some service it is internal, and not external.
    std::set<std::string> projects;
    std::set<std::string> shared_with;

    friend bool operator==(const Use&, const Use&) = default;
  };
  struct Space {
    Owner owner;
    std::map<std::string, Use> uses;  // By network_key().
  };
  struct Users {
    std::map<Owner, std::set<std::string>> all;
    std::map<Owner, std::set<std::string>> open;      // The namespaces whose Use is open.
    std::map<Owner, std::set<std::string>> internal;  // The namespaces whose Use is internal.
  };

  void list(const std::string& space, const Space& its, bool present);
  [[nodiscard]] const Use* use_of(const std::string& space, const std::string& network) const;
  [[nodiscard]] std::string partner_of(const std::string& space, const std::string& network,
                                       bool only_open) const;
  [[nodiscard]] bool is_internal_elsewhere(const std::string& space,
                                           const JoinedNetwork& network) const;
  [[nodiscard]] std::optional<Condition> review_way_out(
      const std::string& space, const std::vector<JoinedNetwork>& networks) const;
  [[nodiscard]] std::optional<Condition> review(const std::string& space,
                                                const JoinedNetwork& network,
                                                const std::string& key) const;
  [[nodiscard]] std::optional<Condition> review_defaults(const std::string& space,
                                                         const Service& service,
                                                         const ClusterAbilities& cluster) const;

  std::map<std::string, Space> spaces_;
  std::map<std::string, Users> users_;  // By network_key().
  std::set<std::string> changed_;
};

}  // namespace meseta::services
