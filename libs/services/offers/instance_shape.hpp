// The shape of an instance is what it needs of an agent, as a part of a demand.
#pragma once

#include <string>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "services/state.hpp"

namespace meseta::services {

// A shape has the name of its service. That of a slot goes on with this mark, and the slot.
inline constexpr char kSeatMark = '@';

[[nodiscard]] DemandShape shape_of(const std::string& name, const TaskSpec& task,
                                   const std::vector<Port>& ports);
// `wanted`, with the numbers of `before` where it leaves them open.
[[nodiscard]] std::vector<Port> same_ports(std::vector<Port> wanted,
                                           const std::vector<Port>& before);

}  // namespace meseta::services
