// This file stores the command-line flags that make another process load the same modules as this
// process.
#pragma once

#include <string>
#include <vector>

namespace meseta::planning {

[[nodiscard]] const std::vector<std::string>& module_arguments();
void add_module_argument(const std::string& flag, const std::string& value);

}  // namespace meseta::planning
