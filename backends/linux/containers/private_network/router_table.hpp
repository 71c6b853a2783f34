// RouterTable is one agent's view of the private network. For each update, it computes what must
// change in the router, in a time that depends on the changed entries and not on the size of the
// table. It does no I/O.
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
    // True if the router must be rebuilt from the whole table. The other fields then need not be
    // applied separately.
    bool whole = false;
    std::string script;  // The nft script that applies the change.
    bool all_peers = false;
    std::set<Endpoint> peers;  // The peers whose set of addresses has changed.
    // The namespaces and labels whose names have changed. An instance needs a new hosts file if its
    // namespace, or a label that it carries, is in this set.
    std::set<std::string> renamed;
    // The addresses of the instances that must not get new connections any more.
    std::set<Ip> withdrawn;
  };
  struct Peer {
    services::NetworkPeer known;
    std::set<Ip> addresses;  // The addresses of the peer's router and of its instances.
  };

  // Applies `update` to the table, and adds what must change in the router to `change`.
  void apply(const services::NetworkUpdate& update, Change& change);
  // Steers new connections away from the instances on the `silent` agents, and adds what must
  // change in the router to `change`.
  void avoid(const services::PeerLiveness::Agents& silent, Change& change);
  // Returns an nft script that rebuilds the router's whole table. `machine` is the address at which
  // instances reach the machine.
  [[nodiscard]] std::string whole_script(Ip machine = 0);
  // Returns an update that reproduces this table when it is applied to an empty table.
  [[nodiscard]] services::NetworkUpdate as_update() const;

  [[nodiscard]] const services::PeerLiveness::Agents& silent() const { return silent_; }
  [[nodiscard]] bool empty() const { return entries_.empty(); }
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  [[nodiscard]] const services::NetworkSettings& terms() const { return terms_; }
  [[nodiscard]] Endpoint own_endpoint() const { return own_; }
  [[nodiscard]] Ip own_router() const;
  // Returns the other agent processes that have a router.
  [[nodiscard]] const std::map<Endpoint, Peer>& peers() const { return others_; }
  // Returns the peers with which a local instance or a published port can exchange packets.
  [[nodiscard]] std::vector<const Peer*> used_peers() const;
  [[nodiscard]] std::vector<services::PublishedPort> published() const;
  [[nodiscard]] std::set<std::uint16_t> daemon_ports() const;

  // Returns the namespace of the local instance with this address, or an empty string if this agent
  // has no such instance.
  [[nodiscard]] std::string space_of(Ip address) const;
  // Returns the labels that the local instance at the address `member` carries, followed by its
  // namespace. Instances with equal results also get equal results from names_for().
  [[nodiscard]] std::vector<std::string> labels_of(Ip member) const;
  // Returns the lines of /etc/hosts for the local instance at the address `member`. See
  // visible_names.hpp.
  [[nodiscard]] std::vector<std::string> names_for(Ip member) const;
  // Adjusts the result `lines` of names_for() for the local instance `member`. If it is the only
  // instance of its service, the service's names resolve to the instance's own address. It can then
  // listen on these names, and run checks against itself before it is healthy.
  [[nodiscard]] std::vector<std::string> as_seen_by(Ip member,
                                                    std::vector<std::string> lines) const;

 private:
  using Entry = services::NetworkEntry;

  void apply_whole(const services::NetworkUpdate& update);
  void apply_peers(const services::NetworkUpdate& update, Change& change);
  void replace(const std::string& key, const Entry* entry, Change& change);
  void index_members(const Entry& entry, bool present, Change& change);
  void index_all_members();
  void index_admitters(const Entry& entry, bool present);
  void keep_shared_chains(RouterRules& before, RouterRules& after);
  [[nodiscard]] RouterRules rules_of(const Entry& entry,
                                     const services::PeerLiveness::Agents& silent);
  [[nodiscard]] std::set<Endpoint> daemons() const;

  std::uint64_t revision_ = 0;
  services::NetworkSettings terms_;
  Endpoint own_;
  std::vector<Endpoint> masters_;
  std::map<std::string, Entry> entries_;
  std::map<Endpoint, services::NetworkPeer> known_;
  services::PeerLiveness::Agents silent_;
  // The members below are derived from the members above.
  std::map<std::uint64_t, Endpoint> agent_endpoints_;
  std::set<std::uint64_t> own_agents_;
  std::map<Endpoint, Peer> others_;
  // Maps the address of each local instance to the key of its entry.
  std::map<Ip, std::string> own_members_;
  std::set<std::string> publishers_;  // The keys of the entries that publish ports.
  // For each label, the keys of the entries that admit senders with that label.
  std::map<std::string, std::set<std::string>> admitters_;
  // The numbers of the labels, and the use counts of the shared chains (see RouterRules).
  // whole_script() resets both maps.
  std::map<std::string, std::uint32_t> numbers_;
  std::map<std::string, std::int64_t> chain_users_;
};

}  // namespace meseta::private_network
