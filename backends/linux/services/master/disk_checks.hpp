// The checks of disks refuse a change of data at once if the master's tables show that it cannot
// succeed. The scheduler would find that out only later, and after it has stopped an instance.
#pragma once

#include "engine/base/result.hpp"
#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta {

class Master;

// Checks the volumes that a file or an import makes larger, and the agents that moves name. `state`
// is the state before the change.
[[nodiscard]] Result<void> check_disks(const services::Change& change, const services::State& state,
                                       const Master& master, const std::string& space);

}  // namespace meseta
