// Module arguments are the flags with which another process loads the same modules as this one.
#pragma once

#include <string>
#include <vector>

namespace meseta::planning {

[[nodiscard]] const std::vector<std::string>& module_arguments();
void add_module_argument(const std::string& flag, const std::string& value);

}  // namespace meseta::planning
