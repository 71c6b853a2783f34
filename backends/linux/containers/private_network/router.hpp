// A Router is the network namespace that connects the instances of one agent process to everything
// else. It outlives the agent process, and the machine's firewall does not apply inside it.
//
//     instance --i*-- router --tunnel-- other routers
//                       +--up0-- machine: outgoing traffic and published ports
//
//     /run/meseta/routers/ID/namespace    the mount point that keeps the namespace alive
//                           /uplink       the address of up0, written once that link is set up
//                           /...          the tunnel's key and the table (see agent_network.hpp)
//
// ID is a checksum of the agent's work folder. On the machine, the link to the router and Meseta's
// nftables table are both named `meseta` followed by the ID.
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

// Runs a system program in this thread's network namespace, and returns its output. `words` is the
// program's name followed by its arguments.
[[nodiscard]] Result<std::string> run_tool(std::vector<std::string> words,
                                           const std::string& input = "");
// Adds the address `ip` to `link`, unless the link already has it.
[[nodiscard]] Result<void> ensure_address(netlink::Socket& socket, const netlink::Link& link,
                                          Ip ip);
[[nodiscard]] Result<void> remove_link_named(netlink::Socket& socket, const std::string& name);

class Router {
 public:
  // Ports lists the ports that the machine forwards to the router, and the daemons' ports, which it
  // closes to instances.
  struct Ports {
    // The ports that are published on all addresses of the machine, as values of
    // PublishedPort::key().
    std::set<std::uint32_t> open;
    std::set<std::uint32_t> loopback;
    std::set<std::uint16_t> daemons;

    friend bool operator==(const Ports&, const Ports&) = default;
  };

  explicit Router(const std::string& work);

  [[nodiscard]] const std::string& id() const { return id_; }
  [[nodiscard]] const std::string& folder() const { return folder_; }
  [[nodiscard]] std::string namespace_path() const { return folder_ + "/namespace"; }
  [[nodiscard]] bool exists() const;

  // Creates the parts of the router that are missing. `own` is the router's address in the private
  // network.
  [[nodiscard]] Result<void> create(const services::IpRange& range, Ip own);
  [[nodiscard]] bool is_created() const { return inside_.has_value(); }
  [[nodiscard]] std::string link_name() const { return kRouterLinkPrefix + id_; }
  // The functions below, up to but not including remove(), require a successful call of create().
  [[nodiscard]] Ip uplink() const { return uplink_; }  // Returns the router's address on up0.
  // Returns the address of the machine's end of up0.
  [[nodiscard]] Ip machine_end() const { return uplink_ - 1; }
  [[nodiscard]] const NetworkNamespace& inside() const { return *inside_; }
  [[nodiscard]] Result<void> load(const std::string& script) const;
  [[nodiscard]] Result<void> set_ports(const Ports& ports);
  // Restores Meseta's rules in the machine's firewall, which other programs can reload. Fails if
  // the link to the machine is damaged, or if a rule cannot be added.
  [[nodiscard]] Result<void> repair_firewall();
  // Puts the machine's link to the router into firewalld's zone `trusted`, if firewalld is running
  // and the link has no zone. Returns true if it did so.
  [[nodiscard]] bool join_trusted_zone() const;
  // Undoes join_trusted_zone(), even if an earlier agent process called it.
  void leave_trusted_zone() const;
  [[nodiscard]] std::optional<std::uint32_t> first_open_port() const;

  // Removes the router and its tunnel. It also works if the router was only partly created.
  void remove();

 private:
  [[nodiscard]] Result<void> open_namespace();
  [[nodiscard]] Result<void> load_machine_table(const Ports& ports);
  [[nodiscard]] Result<void> make_uplink(const services::IpRange& range);
  [[nodiscard]] Result<void> check_uplink(netlink::Socket& machine) const;
  [[nodiscard]] std::string machine_script(const Ports& ports) const;
  // Enables forwarding on the machine's links. It first reloads Meseta's table on the machine if
  // the table is missing (`lacks_table`) or the set of links to guard has changed.
  [[nodiscard]] Result<void> guard_links(netlink::Socket& machine, const Ports& ports,
                                         bool lacks_table);
  // Puts Meseta's two accept rules into the iptables chain FORWARD. Returns false if the chain
  // could not be read, or if further changes are still needed.
  [[nodiscard]] Result<bool> place_forward_rules() const;

  std::string id_;
  std::string folder_;
  std::optional<NetworkNamespace> inside_;
  // The router's address on up0. The machine's end of that link has the preceding address.
  Ip uplink_ = 0;
  // The ports that are loaded in Meseta's table on the machine. It is unset if they are unknown.
  std::optional<Ports> ports_;
  // True if the table that was last loaded on the machine publishes a UDP port.
  bool has_had_udp_ = false;
  // The links for which Meseta's table on the machine restricts forwarding (link_forwarding.hpp).
  std::vector<GuardedLink> guarded_;
  // The value of firewall_generation() at which repair_firewall() last verified the rules.
  std::optional<std::uint32_t> verified_generation_;
};

}  // namespace meseta::private_network
