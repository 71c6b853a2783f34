// RouterRules are a part of the table of nftables in a router.
//
//     an instance sends to   the address of a service  --> one of its instances that serve
//                            an instance               --> passes if a label is admitted there
//                            the gateway's port 53     --> the relay of resolver_relay.hpp
//                            any other address         --> the machine, unless it is a daemon's
//                                                          port or the sender is internal
//     the machine sends to   a published port          --> one of the instances that serve
//
// services/network/peer_liveness.hpp says which of the instances that serve are avoided.
//
// The routers of both ends check. They check each packet that is no reply, so a connection ends
// with its permission. services/network/network_reach.hpp explains the labels. Each label has a
// number, which a packet has as its mark while it is checked.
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

inline constexpr const char* kUplink = "up0";  // In the router.

struct RouterRules {
  // By set and key. The value is empty unless the set is a map.
  std::map<std::pair<std::string, std::string>, std::string> elements;
  std::map<std::string, std::vector<std::string>> chains;  // Their rules, by name.
  // By name: how many entries use a chain that senders with equal labels share.
  std::map<std::string, std::int64_t> users;

  struct Context {
    std::function<std::uint32_t(const std::string&)> number_of;  // Numbers each text, from 1.
    const std::set<std::uint64_t>& own_agents;
    const services::PeerLiveness::Agents& silent_agents;
  };
  [[nodiscard]] static RouterRules of(const services::NetworkEntry& entry, const Context& context);
  [[nodiscard]] static RouterRules closing(const std::set<Endpoint>& daemons);

  void add(RouterRules other);
};

struct RouterAddresses {
  Ip own = 0;
  Ip machine = 0;  // The address at which instances reach the machine. It can be in the range.
};
// A script for nft that leaves only the fixed rules.
[[nodiscard]] std::string empty_table_script(const services::IpRange& range,
                                             const RouterAddresses& addresses);
[[nodiscard]] std::string change_script(const RouterRules& before, const RouterRules& after);

// `6 . 80`, as sets of nftables have a port with its protocol.
[[nodiscard]] std::string port_element(std::uint32_t key);

}  // namespace meseta::private_network
