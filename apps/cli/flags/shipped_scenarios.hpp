// Shipped scenarios are the scenario files that are installed with Meseta. A command line can refer
// to them by name, without a path.
#pragma once

#include <string>

#include "engine/base/result.hpp"

namespace meseta::cli {

// Returns the path of the scenario that `argument` names. This is `argument` itself if such a file
// exists, and otherwise the path of the shipped scenario with this name, such as `quickstart` or
// `examples/google`. For an unknown name, returns an error that lists the shipped scenarios.
[[nodiscard]] Result<std::string> find_scenario(const std::string& argument);

}  // namespace meseta::cli
