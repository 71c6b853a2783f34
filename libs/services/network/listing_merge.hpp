// merge_listings() is what `meseta up` does to the listings.
//
// A listing replaces the one that writes the same file. It goes when the services file that has
// named it last no longer does. An empty list removes all.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// `file`: as in ChangeFacts. Returns a line for each earlier listing that the stack does not name.
[[nodiscard]] std::string merge_listings(const Stack& stack, const std::string& file, State& state);

}  // namespace meseta::services
