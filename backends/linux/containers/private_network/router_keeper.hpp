// RouterKeeper makes a router, its tunnel and the names in its containers follow a RouterTable.
//
// After any failure it takes nothing for granted, and its next attempt applies the whole table.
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
  // It reads the table of an earlier process, but changes nothing: the router may be newer.
  RouterKeeper(const std::string& work, std::uint16_t port);

  void apply(std::span<const services::NetworkUpdate> updates);
  // They are not published on this machine. But no program takes a port that is open already.
  void set_used_ports(std::vector<std::uint32_t> keys);
  // Repairs what others have broken, checks the machine, and stores the table. Call it every few
  // seconds.
  void tend();
  // Tests the paths, and leads connections past dead machines. Call it every PeerLiveness::kRound.
  void probe();
  void store();
  // Removes the router and forgets the table, even if instances still run.
  void withdraw();

  [[nodiscard]] const services::NetworkReport& report() const { return report_; }
  [[nodiscard]] bool is_slow() const { return tunnel_.is_in_user_space(); }
  // Whether the router is ready for an instance with this address.
  [[nodiscard]] bool expects(Ip address) const;
  [[nodiscard]] Result<void> admit(const ContainerPlan& plan);

 private:
  [[nodiscard]] std::set<std::string> spaces_with_members() const;
  [[nodiscard]] services::NetworkUpdate sparing_members(services::NetworkUpdate whole);
  void drop_spared();
  void follow(RouterTable::Change change);
  [[nodiscard]] Result<void> change_router(const RouterTable::Change& change);
  [[nodiscard]] Result<void> open_ports();
  [[nodiscard]] Result<void> start_relay();
  void follow_resolver();
  void check_machine();
  void store_silent(const services::PeerLiveness::Agents& agents) const;
  [[nodiscard]] Result<void> rename(const RouterTable::Change& change);
  [[nodiscard]] Ip machine_address() const;
  void forget_flows(const std::set<Ip>& withdrawn, const std::vector<std::string>& filter) const;

  Router router_;
  Tunnel tunnel_;
  RouterTable table_;
  PathProbe probe_;
  MachineChecks checks_;
  std::unique_ptr<ResolverRelay> relay_;
  std::string resolver_;  // All instances have this default of resolv.conf. Empty if unknown.
  int tendings_until_check_ = 0;
  services::NetworkReport report_;
  std::uint16_t port_;
  std::set<std::uint32_t> opened_;
  // The namespaces of entries that the master does not know, by their keys.
  std::map<std::string, std::string> spared_;
  std::set<Ip> unnamed_;  // Instances that have hindered the latest update of their names.
  std::uint32_t mtu_ = 0;
  bool is_open_ = false;  // The router is complete, and has the ports of the table.
  bool is_stored_ = true;
};

}  // namespace meseta::private_network
