#include "backends/linux/containers/private_network/machine_checks.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <utility>

#include "backends/linux/containers/private_network/firewall_check.hpp"
#include "backends/linux/containers/private_network/resolver_relay.hpp"
#include "backends/linux/containers/private_network/used_ranges.hpp"
#include "backends/linux/io/os/machine.hpp"

namespace meseta::private_network {

namespace {

constexpr int kResolverMissesMax = 2;

// Sends a DNS query to `address`, and returns the socket on which the answer will arrive. The query
// asks for `localhost` without recursion, so the server contacts no other server.
Result<Descriptor> ask_name_server(const std::string& address) {
  constexpr std::string_view kQuery("ms\0\0\0\1\0\0\0\0\0\0\11localhost\0\0\1\0\1", 27);
  Descriptor socket = connect_to_name_server(address, SOCK_DGRAM);
  send(socket.get(), kQuery.data(), kQuery.size(), 0);
  return socket;
}

bool has_dns_answer(const Descriptor& query) {
  std::array<char, 1> first{};
  return recv(query.get(), first.data(), first.size(), 0) > 0;
}

}  // namespace

void MachineChecks::check_set_up(Router& router, const RouterTable& table) {
  const Ip agent = table.own_endpoint().ip;
  const auto check = [&] {
    const auto found = check_firewall(router, agent);
    return found ? *found : BlockedDirections{.why_unchecked = found.error().message};
  };
  BlockedDirections blocked = check();
  if (blocked.count() > 0) {
    // Restore the rules and check again, because the firewall may have just been reloaded. This
    // also gives a slow kernel a second chance.
    static_cast<void>(router.repair_firewall());
    resolver_misses_ = 0;
    machine_query_ = Descriptor();
    blocked = check();
  }
  if (blocked.count() > blocked_directions_ && router.join_trusted_zone()) {
    const BlockedDirections before = std::exchange(blocked, check());
    if (blocked.count() == before.count()) router.leave_trusted_zone();
  }
  blocked_directions_ = blocked.count();
  why_unchecked_ = blocked.why_unchecked;
  firewall_.clear();
  if (blocked_directions_ > 0) {
    firewall_ = firewall_fault(blocked, run_tool({"nft", "list", "chains"}).value_or(""),
                               router.link_name());
  }
  const services::IpRange& range = table.terms().range;
  overlap_ = overlap_with(range, used_ranges({agent}), Overlap::Within);
  if (!overlap_.empty()) {
    overlap_ += "; set a different --private-network-range on the masters";
  } else if (ip_towards(services::ip_text(router.uplink())) !=
             services::ip_text(router.machine_end())) {
    overlap_ = "a routing rule, such as a VPN's, diverts packets for instances away from " +
               router.link_name() + "; exclude " + range.text() + " from that rule";
  }
}

void MachineChecks::check_resolver(const Router& router, const services::IpRange& range) {
  const bool is_missed = has_dns_answer(machine_query_) && !has_dns_answer(router_query_);
  resolver_misses_ = is_missed ? std::min(resolver_misses_ + 1, kResolverMissesMax) : 0;
  const HostResolver resolver = HostResolver::read();
  name_server_ = resolver.own_servers.front();
  is_relayed_ = needs_relay(resolver, range);
  const std::string of_instances = is_relayed_ ? services::ip_text(range.gateway()) : name_server_;
  machine_query_ = *ask_name_server(name_server_);
  auto asked = router.inside().run([&] { return ask_name_server(of_instances); });
  router_query_ = asked ? *std::move(asked) : Descriptor();
}

std::vector<std::string> MachineChecks::faults() const {
  std::vector<std::string> all{firewall_, overlap_};
  if (resolver_misses_ == kResolverMissesMax && firewall_.empty()) {
    all.push_back("instances get no answer from the name server " + name_server_ +
                  ", although it answers the machine itself" +
                  (is_relayed_ ? ""
                               : "; configure the machine's firewall to forward the instances' "
                                 "packets to UDP port 53"));
  }
  std::erase(all, "");
  return all;
}

}  // namespace meseta::private_network
