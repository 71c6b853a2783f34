// AddressClaims is which addresses a sender can make a daemon connect to.
//
//   1. That of its connection.
//   2. If it is on this computer: all of this computer. Drivers claim what their host name resolves
//      to, such as 127.0.1.1, while the kernel chooses the address of their connections.
//   3. Those in the networks of the operator. Loopback and link-local addresses have services that
//      trust this computer, so a network that is wider than they are does not include them.
//
// It is never the daemon's own port, nor an address that is not of one host.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "backends/linux/daemon/libprocess/messenger.hpp"
#include "backends/linux/daemon/libprocess/v0_options.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

// Where a daemon is. Addresses are in the byte order of this computer.
struct OwnAddress {
  std::uint32_t ip = 0;  // 0: all of this computer.
  std::uint16_t port = 0;
  std::uint32_t advertised_ip = 0;    // 0: none.
  std::uint16_t advertised_port = 0;  // 0: none.
};

class AddressClaims {
 public:
  // `clock` and `own` must outlive it.
  AddressClaims(const Clock& clock, const OwnAddress& own, std::vector<V0Options::Network> networks)
      : clock_(clock), own_(own), networks_(std::move(networks)) {}

  [[nodiscard]] Result<void> check(const Messenger::Incoming& message, const Pid& claimed) const;

 private:
  [[nodiscard]] bool is_daemon(const Pid& pid) const;
  [[nodiscard]] bool is_in_networks(std::uint32_t ip) const;
  [[nodiscard]] bool is_of_machine(std::uint32_t ip) const;

  const Clock& clock_;
  const OwnAddress& own_;
  std::vector<V0Options::Network> networks_;
  mutable std::vector<std::uint32_t> machine_;  // Asking the kernel costs more than a message.
  mutable Time machine_known_until_;
};

}  // namespace meseta
