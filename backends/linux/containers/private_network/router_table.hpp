// RouterTable is the private network as one agent knows it. It says what an update changes in the
// router, at a cost that depends on the changed entries. It does no I/O.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/private_network/router_rules.hpp"

namespace meseta::private_network {

class RouterTable {
 public:
  struct Change {
    bool whole = false;  // Nothing that the router has counts, and the rest here does not either.
    std::string script;  // For nft.
    bool all_peers = false;
    std::set<Endpoint> peers;  // They have other addresses.
    // Instances see other names if their namespace, or a label that they carry, is among these.
    std::set<std::string> renamed;
    std::set<Ip> withdrawn;  // These instances get no more new connections.
  };
  struct Peer {
    services::NetworkPeer known;
    std::set<Ip> addresses;  // Of its router and its instances.
  };

  // Adds to `change`.
  void apply(const services::NetworkUpdate& update, Change& change);
  // Leads new connections past these agents from now on, and adds to `change`.
  void avoid(const services::PeerLiveness::Agents& silent, Change& change);
  // `machine`: see RouterAddresses.
  [[nodiscard]] std::string whole_script(Ip machine = 0);
  // It gives this table if it is applied to a new one.
  [[nodiscard]] services::NetworkUpdate as_update() const;

  [[nodiscard]] const services::PeerLiveness::Agents& silent() const { return silent_; }
  [[nodiscard]] bool empty() const { return entries_.empty(); }
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  [[nodiscard]] const services::NetworkTerms& terms() const { return terms_; }
  [[nodiscard]] Endpoint own_endpoint() const { return own_; }
  [[nodiscard]] Ip own_router() const;
  // The others that have a router.
  [[nodiscard]] const std::map<Endpoint, Peer>& peers() const { return others_; }
  // Those with which an instance here or a published port can exchange packets.
  [[nodiscard]] std::vector<const Peer*> used_peers() const;
  [[nodiscard]] std::vector<services::PublishedPort> published() const;
  [[nodiscard]] std::set<std::uint16_t> daemon_ports() const;

  // The namespace of an instance of this agent. Empty: it has none with this address.
  [[nodiscard]] std::string space_of(Ip address) const;
  // Returns the namespace of such an instance and the labels that it carries. Instances for which
  // this is equal get the same result from names_for().
  [[nodiscard]] std::vector<std::string> labels_of(Ip member) const;
  // Returns the lines of /etc/hosts for such an instance. See visible_names.hpp.
  [[nodiscard]] std::vector<std::string> names_for(Ip member) const;
  // These lines for an instance of this agent. The only one of a service finds itself by its names,
  // so it can listen on them, and check itself before it is healthy.
  [[nodiscard]] std::vector<std::string> as_seen_by(Ip member,
                                                    std::vector<std::string> lines) const;

 private:
  using Entry = services::NetworkEntry;

  void apply_whole(const services::NetworkUpdate& update);
  void apply_peers(const services::NetworkUpdate& update, Change& change);
  void replace(const std::string& key, const Entry* entry, Change& change);
  void place(const Entry& entry, bool present, Change& change);
  void place_all();
  void index(const Entry& entry, bool present);
  void keep_shared_chains(RouterRules& before, RouterRules& after);
  [[nodiscard]] RouterRules rules_of(const Entry& entry,
                                     const services::PeerLiveness::Agents& silent);
  [[nodiscard]] std::set<Endpoint> daemons() const;

  std::uint64_t revision_ = 0;
  services::NetworkTerms terms_;
  Endpoint own_;
  std::vector<Endpoint> masters_;
  std::map<std::string, Entry> entries_;
  std::map<Endpoint, services::NetworkPeer> known_;
  services::PeerLiveness::Agents silent_;
  // These follow from the above.
  std::map<std::uint64_t, Endpoint> of_agents_;
  std::set<std::uint64_t> own_agents_;
  std::map<Endpoint, Peer> others_;
  std::map<Ip, std::string> own_members_;  // With the keys of their entries.
  std::set<std::string> publishers_;       // Keys of entries.
  // By label: the keys of the entries that admit it.
  std::map<std::string, std::set<std::string>> admitters_;
  // whole_script() resets the next two maps. RouterRules describes their numbers and chains.
  std::map<std::string, std::uint32_t> numbers_;
  std::map<std::string, std::int64_t> chain_users_;
};

}  // namespace meseta::private_network
