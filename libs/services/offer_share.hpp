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
  std::vector<Port> ports;  // The instance's ports, each with the port on the agent filled in.
};

// Returns this many megabytes of the unreserved root disk as a resource.
[[nodiscard]] Resources disk_of(std::uint32_t megabytes);
// If the resource is disk that is reserved for a service's volume, returns the DataVolume::mark of
// that volume. Otherwise returns an empty string.
[[nodiscard]] std::string_view volume_mark(const Resource& resource);

// Takes `amounts` and `ports` from the offered resources, using reserved resources first. `turn`
// selects among the free ports, so that a new instance rarely gets the port of an instance that has
// just ended. If the offer is too small, the error message is the name of the missing resource.
[[nodiscard]] Result<Share> share_of(const Resources& offered, const Quantities& amounts,
                                     const std::vector<Port>& ports, std::uint64_t turn);

}  // namespace meseta::services
