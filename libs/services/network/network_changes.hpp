// network_warnings() tells the user how `meseta up` affects the network connections of services
// that are not in the deployed file.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// Returns a warning line for each deployed service that will lose its connection to a service of
// the stack. It also warns if another project shares the default network with the stack. `state` is
// the state before the change.
[[nodiscard]] std::string network_warnings(const Stack& stack, const State& state);

}  // namespace meseta::services
