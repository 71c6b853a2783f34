// The text of a listing is a Mustache template, filled with the healthy instances of the services.
//
//     {{#web}}
//       server {{task}} {{address}}:{{port}}
//     {{/web}}
//
// Agents choose their hostnames. So a value has `_` for all that could mean something in a
// configuration file.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta {

[[nodiscard]] Result<std::string> listing_text(const std::string& pattern,
                                               const services::State& state);
[[nodiscard]] Result<std::string> filled_text(const std::string& pattern,
                                              const services::Addresses& addresses);

}  // namespace meseta
