// MachineChecks try what the agent has set up on its own machine: the ways through the firewall,
// the name server of instances, and the range of addresses.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::private_network {

class MachineChecks {
 public:
  // Checks the firewall and the range, and opens firewalld if that is in the way. The router must
  // have its ports.
  void check_set_up(Router& router, const RouterTable& table);
  // Counts the answers to the previous query, and sends the next one. Call it every few seconds.
  void check_resolver(const Router& router, const services::IpRange& range);

  // Returns a sentence for each fault.
  [[nodiscard]] std::vector<std::string> faults() const;
  // Returns why the firewall could not be checked, or an empty text.
  [[nodiscard]] const std::string& why_unchecked() const { return why_unchecked_; }

 private:
  std::string firewall_;
  int blocked_ways_ = 0;  // firewalld is tried only when this number rises.
  std::string why_unchecked_;
  std::string overlap_;
  bool is_relayed_ = false;
  std::string name_server_;  // The machine's first one.
  Descriptor query_of_machine_;
  Descriptor query_of_router_;
  int resolver_misses_ = 0;  // Counts the rounds in a row in which only the machine got an answer.
};

}  // namespace meseta::private_network
