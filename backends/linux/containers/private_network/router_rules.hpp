// RouterRules holds a part of a router's nftables table. The table routes packets as follows:
//
//     an instance sends to   the address of a service  --> one of its instances that serve
//                            an instance               --> passes if a label is admitted there
//                            the gateway's port 53     --> the relay of resolver_relay.hpp
//                            any other address         --> the machine, unless it is a daemon's
//                                                          port or the sender is internal
//     the machine sends to   a published port          --> one of the instances that serve
//
// services/network/peer_liveness.hpp decides which serving instances are avoided because their
// machine is silent.
//
// The routers at both ends of a connection check its permission. They check every packet that is
// not a reply, so a connection is cut when its permission is removed.
// services/network/network_reach.hpp explains the labels. Each label has a number, which is used as
// the packet's mark during the check.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "services/network/network_messages.hpp"
#include "services/network/peer_liveness.hpp"

namespace meseta::private_network {

using services::Endpoint;
using services::Ip;

// The name of the router's link to the machine, inside the router's namespace.
inline constexpr const char* kUplink = "up0";

struct RouterRules {
  // The elements of the nftables sets, by the set's name and the element's key. The value is empty
  // unless the set is a map.
  std::map<std::pair<std::string, std::string>, std::string> elements;
  // The rules of each chain, by the chain's name.
  std::map<std::string, std::vector<std::string>> chains;
  // For each chain that senders with equal labels share, the number of entries that use the chain.
  std::map<std::string, std::int64_t> users;

  struct Context {
    // Returns a unique number for each distinct text, starting at 1.
    std::function<std::uint32_t(const std::string&)> number_of;
    const std::set<std::uint64_t>& own_agents;
    const services::PeerLiveness::Agents& silent_agents;
  };
  [[nodiscard]] static RouterRules of(const services::NetworkEntry& entry, const Context& context);
  [[nodiscard]] static RouterRules blocking(const std::set<Endpoint>& daemons);

  void add(RouterRules other);
};

struct RouterAddresses {
  Ip own = 0;
  // The address at which instances reach the machine. It may be inside the private network's range.
  Ip machine = 0;
};
// Returns an nft script that replaces the router's table with a table that has only the fixed
// rules.
[[nodiscard]] std::string empty_table_script(const services::IpRange& range,
                                             const RouterAddresses& addresses);
[[nodiscard]] std::string change_script(const RouterRules& before, const RouterRules& after);

// Converts a PublishedPort::key() to an element of an nftables set, such as `tcp . 80`.
[[nodiscard]] std::string port_element(std::uint32_t key);

}  // namespace meseta::private_network
