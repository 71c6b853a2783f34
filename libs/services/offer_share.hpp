// A Share is the part of an offer that one instance takes.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/resources/resources.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

struct Share {
  Resources resources;
  std::vector<Port> ports;  // Each with its port on the agent.
};

// So much of the unreserved root disk.
[[nodiscard]] Resources disk_of(std::uint32_t megabytes);
// The mark of the volume for which the disk is reserved. Empty for all other resources.
[[nodiscard]] std::string_view volume_mark(const Resource& resource);

// Takes reserved resources before others. `turn` chooses among free ports, so that a new instance
// rarely has the port of one that has just ended. The refusal is the name of what is missing.
[[nodiscard]] Result<Share> share_of(const Resources& offered, const Quantities& amounts,
                                     const std::vector<Port>& ports, std::uint64_t turn);

}  // namespace meseta::services
