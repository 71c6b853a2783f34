// Shipped scenarios are those that come with Meseta. A command line can name one without its path.
#pragma once

#include <string>

#include "engine/base/result.hpp"

namespace meseta::cli {

// The path of the scenario that a command line names: the argument itself if there is such a file,
// else that of the shipped scenario with this name, such as `quickstart` or `examples/google`.
// An unknown name is refused with a list of the shipped ones.
[[nodiscard]] Result<std::string> find_scenario(const std::string& argument);

}  // namespace meseta::cli
