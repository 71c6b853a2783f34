// The warnings about networks say what `meseta up` does to services that its file does not name.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// Returns a line for a deployed service that loses its way to a service of the stack, and one for
// another project that shares the default network. `state` is the state before the change.
[[nodiscard]] std::string network_warnings(const Stack& stack, const State& state);

}  // namespace meseta::services
