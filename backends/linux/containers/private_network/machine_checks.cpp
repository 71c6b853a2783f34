#include "backends/linux/containers/private_network/machine_checks.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <array>

#include "backends/linux/containers/private_network/firewall_check.hpp"
#include "backends/linux/containers/private_network/resolver_relay.hpp"
#include "backends/linux/containers/private_network/used_ranges.hpp"

namespace meseta::private_network {

namespace {

constexpr int kResolverMissesMax = 2;

// The query asks for `localhost` without recursion, so the server asks nobody else.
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
  const auto check = [&] {
    return check_firewall(router, router.first_open_port()).value_or(BlockedWays());
  };
  BlockedWays blocked = check();
  if (blocked.any()) {
    // The firewall may have been reloaded just now. A slow kernel also gets a second chance.
    static_cast<void>(router.mend());
    router.join_trusted_zone();
    blocked = check();
  }
  firewall_ = blocked.any()
                  ? firewall_fault(blocked, run_tool({"nft", "list", "chains"}).value_or(""),
                                   router.link_name())
                  : "";
  overlap_ =
      overlap_with(table.terms().range, used_ranges({table.own_endpoint().ip}), Overlap::Within);
  if (!overlap_.empty()) overlap_ += "; give the masters another --private-network-range";
}

void MachineChecks::check_resolver(const Router& router, const services::IpRange& range) {
  const bool is_missed = has_dns_answer(query_of_machine_) && !has_dns_answer(query_of_router_);
  resolver_misses_ = is_missed ? std::min(resolver_misses_ + 1, kResolverMissesMax) : 0;
  const HostResolver resolver = HostResolver::read();
  name_server_ = resolver.own_servers.front();
  const std::string of_instances =
      needs_relay(resolver, range) ? services::ip_text(range.gateway()) : name_server_;
  query_of_machine_ = *ask_name_server(name_server_);
  auto asked = router.inside().run([&] { return ask_name_server(of_instances); });
  query_of_router_ = asked ? *std::move(asked) : Descriptor();
}

std::vector<std::string> MachineChecks::faults() const {
  std::vector<std::string> all{firewall_, overlap_};
  if (resolver_misses_ == kResolverMissesMax && firewall_.empty()) {
    all.push_back("instances get no answer from the name server " + name_server_ +
                  ", although the machine does; let its firewall forward their UDP port 53");
  }
  std::erase(all, "");
  return all;
}

}  // namespace meseta::private_network
