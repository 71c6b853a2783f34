// The disk checks refuse a change of a service's data at once if the master's tables show that the
// change cannot succeed. The scheduler would find that out only later, after it has stopped an
// instance.
#pragma once

#include "engine/base/result.hpp"
#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta {

class Master;

// Checks that there is disk space and quota for the volumes that `change` enlarges or imports, and
// that the target agent of each move exists. `state` is the state before the change.
[[nodiscard]] Result<void> check_disks(const services::Change& change, const services::State& state,
                                       const Master& master, const std::string& space);

}  // namespace meseta
