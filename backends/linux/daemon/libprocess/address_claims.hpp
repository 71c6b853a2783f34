// AddressClaims decides which addresses the sender of a v0 message may claim as its own. The daemon
// connects to the claimed address to reply. A sender may claim:
//
//   1. The source address of its connection.
//   2. Any address of this computer, if the sender runs on this computer. Drivers claim the address
//      that their host name resolves to, such as 127.0.1.1, while the kernel chooses the source
//      address of their connections.
//   3. Any address in the networks that the operator lists in --v0-networks. Services at loopback
//      and link-local addresses trust this computer, so a listed network that is wider than one of
//      these two ranges does not include that range.
//
// A sender may never claim the daemon's own address and port, or an address that does not identify
// a single host.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "backends/linux/daemon/libprocess/messenger.hpp"
#include "backends/linux/daemon/libprocess/v0_options.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

// The address at which a daemon listens, and the address that it advertises. IP addresses are in
// host byte order.
struct OwnAddress {
  std::uint32_t ip = 0;  // 0 if the daemon listens on all addresses of this computer.
  std::uint16_t port = 0;
  std::uint32_t advertised_ip = 0;    // 0 if no separate IP address is advertised.
  std::uint16_t advertised_port = 0;  // 0 if no separate port is advertised.
};

class AddressClaims {
 public:
  // `clock` and `own` must outlive this object.
  AddressClaims(const Clock& clock, const OwnAddress& own, std::vector<V0Options::Network> networks)
      : clock_(clock), own_(own), networks_(std::move(networks)) {}

  [[nodiscard]] Result<void> check(const Messenger::Incoming& message, const Pid& claimed) const;

 private:
  [[nodiscard]] bool is_daemon(const Pid& pid) const;
  [[nodiscard]] bool is_in_networks(std::uint32_t ip) const;
  [[nodiscard]] bool is_local_ip(std::uint32_t ip) const;

  const Clock& clock_;
  const OwnAddress& own_;
  std::vector<V0Options::Network> networks_;
  // The IP addresses of this computer. They are cached, because asking the kernel costs more than
  // handling a message.
  mutable std::vector<std::uint32_t> local_ips_;
  mutable Time local_ips_expiry_;
};

}  // namespace meseta
