// V0Options are the options of the v0 protocol.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

struct V0Options {
  struct Network {
    std::uint32_t ip = 0;  // The network's IPv4 address, in host byte order.
    std::uint8_t prefix = 32;
  };

  bool enabled = false;
  // The networks in which a sender may claim any address, in addition to the source address of its
  // connection.
  std::vector<Network> claimable;
  std::uint32_t connections_max = 5'000;  // The maximum number of outgoing connections.
  // The maximum number of outgoing connections to one IP address.
  std::uint32_t address_connections_max = 1'000;
  // The maximum number of unsent bytes on one connection.
  std::int64_t queue_bytes_max = 64U << 20U;
  // The maximum number of unsent bytes on all connections together.
  std::int64_t queues_bytes_max = 256U << 20U;
  // The time allowed for connecting, and also for sending the last messages of a closing
  // connection.
  Duration connect_timeout = seconds(10);
  Duration authentication_timeout = seconds(15);
};

}  // namespace meseta
