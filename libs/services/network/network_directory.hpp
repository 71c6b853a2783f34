// NetworkDirectory records which namespaces use each network name. The leader keeps it so that it
// can tell users why a network does not connect the services that they expect. Routers do not need
// the directory, see network_reach.hpp.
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
  // Identifies the owner of a namespace, or has no value if the owner is unknown. See
  // NetworkEntry::Membership::owner.
  using Owner = std::optional<std::string>;

  // Replaces the directory's information about the namespace. A state without any network removes
  // the namespace from the directory.
  void put(const std::string& space, const Owner& owner, const State& state);
  // Returns true if something has changed since the last call that can affect the conditions of
  // this namespace's services.
  [[nodiscard]] bool take_changed(const std::string& space) { return changed_.erase(space) > 0; }

  // Returns the problems with the service's networks. The service must be part of the state that
  // was last passed to put() for this namespace. `cluster` can be null.
  [[nodiscard]] std::vector<Condition> conditions_of(const std::string& space,
                                                     const Service& service,
                                                     const ClusterAbilities* cluster) const;

 private:
  // Summarizes how the services of one namespace use one network.
  struct Use {
    // True if, for at least one service, the network is not private to the service's project.
    bool is_open = false;
    // True if at least one service defines the network itself, instead of marking it as external.
    bool is_declared = false;
    // True if at least one service defines the network as internal without marking it as external.
    bool is_internal = false;
    std::set<std::string> projects;
    std::set<std::string> shared_with;

    friend bool operator==(const Use&, const Use&) = default;
  };
  struct Space {
    Owner owner;
    // The networks that the namespace uses, keyed by network_key().
    std::map<std::string, Use> uses;
  };
  struct Users {
    std::map<Owner, std::set<std::string>> all;
    // The namespaces for which Use::is_open is true, grouped by owner.
    std::map<Owner, std::set<std::string>> open;
    // The namespaces for which Use::is_internal is true, grouped by owner.
    std::map<Owner, std::set<std::string>> internal;
  };

  void update_users(const std::string& space, const Space& entry, bool present);
  [[nodiscard]] const Use* use_of(const std::string& space, const std::string& network) const;
  [[nodiscard]] std::string partner_of(const std::string& space, const std::string& network,
                                       bool only_open) const;
  [[nodiscard]] bool is_internal_elsewhere(const std::string& space,
                                           const JoinedNetwork& network) const;
  [[nodiscard]] std::optional<Condition> check_egress(
      const std::string& space, const std::vector<JoinedNetwork>& networks) const;
  [[nodiscard]] std::optional<Condition> check_network(const std::string& space,
                                                       const JoinedNetwork& network,
                                                       const std::string& key) const;
  [[nodiscard]] std::optional<Condition> check_default_networks(
      const std::string& space, const Service& service, const ClusterAbilities& cluster) const;

  std::map<std::string, Space> spaces_;
  // The namespaces that use each network, keyed by network_key().
  std::map<std::string, Users> users_;
  std::set<std::string> changed_;
};

}  // namespace meseta::services
