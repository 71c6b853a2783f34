// A TcpSocket holds what the kernel's socket diagnostics report about a TCP socket.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::netlink {

struct TcpSocket {
  // The values are the kernel's numbers for these TCP states.
  enum class State : std::uint8_t { Established = 1, Listening = 10 };

  std::uint16_t port = 0;
  std::uint32_t inode = 0;  // The socket's inode, as it appears in the links in /proc/PID/fd.
  std::uint32_t round_trip_us = 0;
};

// Returns the IPv4 and IPv6 sockets that are in `state` in this thread's network namespace.
[[nodiscard]] Result<std::vector<TcpSocket>> tcp_sockets(TcpSocket::State state);

}  // namespace meseta::netlink
