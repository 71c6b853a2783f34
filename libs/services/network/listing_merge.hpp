// merge_listings() updates the stored listings when `meseta up` deploys a services file.
//
// A new listing replaces the stored listing that writes the same file. A stored listing is removed
// when the services file that defined it last is deployed without it. An empty `listings` list
// removes all listings.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// Merges the stack's listings into the state. `file` is the absolute path of the services file, or
// empty. Returns a line of text for the user about each stored listing that the stack does not
// define.
[[nodiscard]] std::string merge_listings(const Stack& stack, const std::string& file, State& state);

}  // namespace meseta::services
