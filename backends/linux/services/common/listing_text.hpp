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
#include <vector>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta {

[[nodiscard]] Result<std::string> listing_text(const std::string& pattern,
                                               const services::State& state);
// Refuses a text that would grow beyond about 64 MB, as sections within sections can.
[[nodiscard]] Result<std::string> filled_text(const std::string& pattern,
                                              const services::Addresses& addresses);

// The services whose sections the template of an instance has, sorted. Refuses tags that would
// always be empty.
[[nodiscard]] Result<std::vector<std::string>> services_in_template(const std::string& pattern);

}  // namespace meseta
