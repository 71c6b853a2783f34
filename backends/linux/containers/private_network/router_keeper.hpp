// RouterKeeper keeps a router, its tunnel and the hosts files of its containers in sync with a
// RouterTable.
//
// After any failure, it assumes nothing about the router's state, and its next attempt applies the
// whole table.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/private_network/machine_checks.hpp"
#include "backends/linux/containers/private_network/membership.hpp"
#include "backends/linux/containers/private_network/path_probe.hpp"
#include "backends/linux/containers/private_network/resolver_relay.hpp"
#include "backends/linux/containers/private_network/tunnel.hpp"

namespace meseta::private_network {

class RouterKeeper {
 public:
  // Reads the table that an earlier agent process stored. It does not load that table's rules into
  // the router, because the router's rules may be newer.
  RouterKeeper(const std::string& work, std::uint16_t port);

  void apply(std::span<const services::NetworkUpdate> updates);
  // Sets the ports that other programs on this machine use, as sorted values of
  // PublishedPort::key(). These ports are not published here. A port that is already published
  // stays published.
  void set_used_ports(std::vector<std::uint32_t> keys);
  // Repairs what other programs have broken, checks the machine, and stores the table. Call it
  // every few seconds.
  void maintain();
  // Probes the paths to the other routers, and steers connections away from machines that do not
  // answer. Call it once every PeerLiveness::kProbeInterval.
  void probe();
  void store();
  // Removes the router and forgets the table, even if instances still run.
  void withdraw();

  [[nodiscard]] const services::NetworkReport& report() const { return report_; }
  [[nodiscard]] bool is_slow() const { return tunnel_.is_in_user_space(); }
  // Returns true if the router is ready for a local instance with this address.
  [[nodiscard]] bool expects(Ip address) const;
  [[nodiscard]] Result<void> admit(const ContainerPlan& plan);

 private:
  [[nodiscard]] std::set<std::string> spaces_with_members() const;
  [[nodiscard]] services::NetworkUpdate retain_running(services::NetworkUpdate whole);
  void drop_retained();
  void apply_change(RouterTable::Change change);
  [[nodiscard]] Result<void> change_router(const RouterTable::Change& change);
  [[nodiscard]] Result<void> open_ports();
  [[nodiscard]] Result<void> start_relay();
  void update_resolver();
  void check_machine();
  void store_silent(const services::PeerLiveness::Agents& agents) const;
  [[nodiscard]] Result<void> update_hosts_files(const RouterTable::Change& change);
  [[nodiscard]] Ip machine_address() const;
  void forget_flows(const std::set<Ip>& withdrawn, const std::vector<std::string>& filter) const;

  Router router_;
  Tunnel tunnel_;
  RouterTable table_;
  PathProbe probe_;
  MachineChecks checks_;
  std::unique_ptr<ResolverRelay> relay_;
  // The default resolv.conf that all instances have been given, or empty if that is unknown.
  std::string resolver_;
  int rounds_until_check_ = 0;
  services::NetworkReport report_;
  std::uint16_t port_;
  std::set<std::uint32_t> opened_;
  // The entries that the master does not know, but that are kept because their instances still run.
  // It maps each entry's key to its namespace.
  std::map<std::string, std::string> retained_;
  // The addresses of the instances that blocked the latest update of their hosts files.
  std::set<Ip> stale_hosts_;
  std::uint32_t mtu_ = 0;
  bool is_open_ = false;  // True if the router is fully set up and publishes the table's ports.
  bool is_stored_ = true;
};

}  // namespace meseta::private_network
