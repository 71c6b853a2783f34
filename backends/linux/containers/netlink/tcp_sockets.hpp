// TcpSocket is what the kernel's socket diagnostics say about a TCP socket.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::netlink {

struct TcpSocket {
  enum class State : std::uint8_t { Established = 1, Listening = 10 };  // The kernel's numbers.

  std::uint16_t port = 0;
  std::uint32_t inode = 0;  // As in the links of /proc/PID/fd.
  std::uint32_t round_trip_us = 0;
};

// The sockets of IPv4 and IPv6 in the network namespace of this thread.
[[nodiscard]] Result<std::vector<TcpSocket>> tcp_sockets(TcpSocket::State state);

}  // namespace meseta::netlink
