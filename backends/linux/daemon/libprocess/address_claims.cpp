#include "backends/linux/daemon/libprocess/address_claims.hpp"

#include <algorithm>

#include "backends/linux/io/os/machine.hpp"

namespace meseta {

namespace {

constexpr V0Options::Network kUnspecifiedNetwork{0, 8};
constexpr V0Options::Network kLoopbackNetwork{0x7f00'0000, 8};
constexpr V0Options::Network kLinkLocalNetwork{0xa9fe'0000, 16};
constexpr V0Options::Network kMulticastNetwork{0xe000'0000, 4};

bool network_has(V0Options::Network network, std::uint32_t ip) {
  return std::uint64_t{network.ip ^ ip} >> (32U - network.prefix) == 0;
}

}  // namespace

Result<void> AddressClaims::check(const Messenger::Incoming& message, const Pid& claimed) const {
  const auto refusal = [&](const std::string& why) {
    return refuse("the sender claims the address " + claimed.address() + ", " + why);
  };
  if (network_has(kUnspecifiedNetwork, claimed.ip) || network_has(kMulticastNetwork, claimed.ip) ||
      claimed.ip == UINT32_MAX) {
    return refusal("which does not identify a single host; set its LIBPROCESS_IP");
  }
  if (is_daemon(claimed)) return refusal("which belongs to this daemon");
  if (claimed.ip == message.peer_ip || is_in_networks(claimed.ip)) return {};
  if (message.local && is_local_ip(claimed.ip)) return {};
  return refusal(
      "but connects from " + ipv4_text(message.peer_ip) + "; set its LIBPROCESS_IP" +
      (is_loopback_ipv4(claimed.ip) ? "" : ", or add the claimed address to --v0-networks"));
}

bool AddressClaims::is_daemon(const Pid& pid) const {
  const auto listens = [&] { return own_.ip == 0 ? is_local_ip(pid.ip) : pid.ip == own_.ip; };
  if (pid.port == own_.port && listens()) return true;
  return pid.port == (own_.advertised_port == 0 ? own_.port : own_.advertised_port) &&
         (own_.advertised_ip == 0 ? listens() : pid.ip == own_.advertised_ip);
}

bool AddressClaims::is_in_networks(std::uint32_t ip) const {
  std::uint8_t prefix_min = 0;
  for (const V0Options::Network guarded : {kLoopbackNetwork, kLinkLocalNetwork}) {
    if (network_has(guarded, ip)) prefix_min = guarded.prefix;
  }
  return std::any_of(networks_.begin(), networks_.end(), [&](V0Options::Network network) {
    return network.prefix >= prefix_min && network_has(network, ip);
  });
}

bool AddressClaims::is_local_ip(std::uint32_t ip) const {
  if (is_loopback_ipv4(ip)) return true;
  if (const Time now = clock_.now(); now >= local_ips_expiry_) {
    local_ips_ = machine_ips();
    local_ips_expiry_ = now + seconds(1);
  }
  return std::find(local_ips_.begin(), local_ips_.end(), ip) != local_ips_.end();
}

}  // namespace meseta
