// A Router is the network namespace between the instances of one agent process and all else. It
// outlives the process, and the firewall of the machine does not apply in it.
//
//     instance --i*-- router --tunnel-- other routers
//                       +--up0-- machine: outgoing traffic and published ports
//
//     /run/meseta/routers/ID/namespace    it is mounted here
//                           /uplink       the address of up0, once that link is complete
//                           /...          key and table, see agent_network.hpp
//
// The ID is a checksum of the work folder. The link and the table of nftables on the machine are
// named meseta and the ID.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/netlink/routing.hpp"
#include "backends/linux/containers/private_network/forward_chain.hpp"
#include "backends/linux/containers/private_network/link_forwarding.hpp"
#include "backends/linux/containers/private_network/router_rules.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta::private_network {

// Runs a program of the system in the namespace of this thread. `words` begin with its name.
[[nodiscard]] Result<std::string> run_tool(std::vector<std::string> words,
                                           const std::string& input = "");
// Does nothing if the link has it.
[[nodiscard]] Result<void> ensure_address(netlink::Socket& socket, const netlink::Link& link,
                                          Ip ip);
[[nodiscard]] Result<void> remove_link_named(netlink::Socket& socket, const std::string& name);

class Router {
 public:
  // What the machine forwards and refuses.
  struct Ports {
    std::set<std::uint32_t> open;  // See PublishedPort::key().
    std::set<std::uint32_t> loopback;
    std::set<std::uint16_t> of_daemons;

    friend bool operator==(const Ports&, const Ports&) = default;
  };

  explicit Router(const std::string& work);

  [[nodiscard]] const std::string& id() const { return id_; }
  [[nodiscard]] const std::string& folder() const { return folder_; }
  [[nodiscard]] std::string namespace_path() const { return folder_ + "/namespace"; }
  [[nodiscard]] bool exists() const;

  // Makes what is missing. `own`: its address in the private network.
  [[nodiscard]] Result<void> make(const services::IpRange& range, Ip own);
  [[nodiscard]] bool is_made() const { return inside_.has_value(); }
  [[nodiscard]] std::string link_name() const { return kRouterLinkPrefix + id_; }
  // The functions from here to remove() need make().
  [[nodiscard]] Ip uplink() const { return uplink_; }           // The address of up0.
  [[nodiscard]] Ip machine_end() const { return uplink_ - 1; }  // The address beyond up0.
  [[nodiscard]] const NetworkNamespace& inside() const { return *inside_; }
  [[nodiscard]] Result<void> load(const std::string& script) const;
  [[nodiscard]] Result<void> set_ports(const Ports& ports);
  // Restores our rules in the machine's firewall, which others can reload. It refuses if the link
  // to the machine is damaged, or if a rule cannot be added.
  [[nodiscard]] Result<void> mend();
  // Puts the link into the zone `trusted` of firewalld, if that runs and the link has no zone.
  // Returns true if it has done so.
  [[nodiscard]] bool join_trusted_zone() const;
  // Undoes join_trusted_zone(), also that of an earlier process.
  void leave_trusted_zone() const;
  [[nodiscard]] std::optional<std::uint32_t> first_open_port() const;

  // With its tunnel. It can be half made.
  void remove();

 private:
  [[nodiscard]] Result<void> open_namespace();
  [[nodiscard]] Result<void> load_machine_table(const Ports& ports);
  [[nodiscard]] Result<void> make_uplink(const services::IpRange& range);
  [[nodiscard]] Result<void> check_uplink(netlink::Socket& machine) const;
  [[nodiscard]] std::string machine_script(const Ports& ports) const;
  // Turns forwarding on for the machine's links. Before that, it loads the machine's table if that
  // is missing or guards other links.
  [[nodiscard]] Result<void> guard_links(netlink::Socket& machine, const Ports& ports,
                                         bool lacks_table);
  // Puts our two rules into the FORWARD chain of iptables. Returns false if the chain could not be
  // read, or if changes are left to do.
  [[nodiscard]] Result<bool> place_forward_rules() const;

  std::string id_;
  std::string folder_;
  std::optional<NetworkNamespace> inside_;
  // The router's address on up0. The machine's end of that link has the preceding address.
  Ip uplink_ = 0;
  std::optional<Ports> ports_;  // The ports in the machine's table. Empty if they are not known.
  bool has_had_udp_ = false;    // The machine's table has published a UDP port since its last load.
  std::vector<GuardedLink> guarded_;     // The links that the machine's table guards.
  std::optional<std::uint32_t> mended_;  // The generation of the firewall that mend() has seen.
};

}  // namespace meseta::private_network
