// The shape of an instance describes, as part of a demand, the resources that the instance needs on
// an agent.
#pragma once

#include <string>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "services/state.hpp"

namespace meseta::services {

// A shape is named after its service. For an instance with a slot, the name continues with this
// character and the slot, as in `db@0`.
inline constexpr char kSlotSeparator = '@';

[[nodiscard]] DemandShape shape_of(const std::string& name, const TaskSpec& task,
                                   const std::vector<Port>& ports);
// Returns `wanted`, where each port that allows any host port gets the host port at the same
// position in `before`, unless that port is already taken in `wanted`.
[[nodiscard]] std::vector<Port> reuse_host_ports(std::vector<Port> wanted,
                                                 const std::vector<Port>& before);

}  // namespace meseta::services
