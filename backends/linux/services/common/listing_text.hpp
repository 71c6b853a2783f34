// The text of a listing is a Mustache template, filled with the healthy instances of the services.
//
//     {{#web}}
//       server {{task}} {{address}}:{{port}}
//     {{/web}}
//
// Agents choose their own hostnames, so hostnames and addresses are not trusted. Each character in
// them that could have a special meaning in a configuration file is replaced by `_`.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta {

[[nodiscard]] Result<std::string> listing_text(const std::string& pattern,
                                               const services::State& state);
// Fills the template `pattern` with `addresses`. Returns an error if the text would exceed about 64
// MB, which can happen with nested sections.
[[nodiscard]] Result<std::string> filled_text(const std::string& pattern,
                                              const services::Addresses& addresses);

// Returns the sorted names of the services for which an instance's template has sections. Returns
// an error if the template has a tag that would always be empty.
[[nodiscard]] Result<std::vector<std::string>> services_in_template(const std::string& pattern);

}  // namespace meseta
