// MachineChecks tests the private network on the agent's own machine. It checks that the firewall
// forwards traffic, that instances can reach a name server, and that the address range does not
// conflict with other networks.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::private_network {

class MachineChecks {
 public:
  // Checks the firewall and the address range. If firewalld blocks traffic, it puts the router's
  // link into the trusted zone. Router::set_ports() must have been called.
  void check_set_up(Router& router, const RouterTable& table);
  // Tests name resolution from the machine and from the router. Each call evaluates the answers to
  // the previous call's queries and sends new queries. Call it every few seconds.
  void check_resolver(const Router& router, const services::IpRange& range);

  // Returns one message for each problem that the checks have found.
  [[nodiscard]] std::vector<std::string> faults() const;
  // Returns the reason why the firewall could not be checked, or an empty string if it was checked.
  [[nodiscard]] const std::string& why_unchecked() const { return why_unchecked_; }

 private:
  std::string firewall_;
  // The number of blocked directions at the last check. The trusted zone of firewalld is tried only
  // when this number increases.
  int blocked_directions_ = 0;
  std::string why_unchecked_;
  std::string overlap_;
  bool is_relayed_ = false;
  std::string name_server_;  // The address of the machine's first name server.
  Descriptor machine_query_;
  Descriptor router_query_;
  // The number of consecutive checks in which the machine got a DNS answer but the router did not.
  int resolver_misses_ = 0;
};

}  // namespace meseta::private_network
