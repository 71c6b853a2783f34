// V0Options are the options of the v0 protocol.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

struct V0Options {
  struct Network {
    std::uint32_t ip = 0;  // In the byte order of this computer.
    std::uint8_t prefix = 32;
  };

  bool enabled = false;
  // A sender can claim an address in these, besides that of its connection.
  std::vector<Network> claimable;
  std::uint32_t connections_max = 5'000;          // Outgoing ones.
  std::uint32_t address_connections_max = 1'000;  // Of these, to one IP address.
  std::int64_t queue_bytes_max = 64U << 20U;      // Unsent, of one connection.
  std::int64_t queues_bytes_max = 256U << 20U;    // Of all together.
  Duration connect_timeout = seconds(10);         // Also for the last messages of a connection.
  Duration authentication_timeout = seconds(15);
};

}  // namespace meseta
