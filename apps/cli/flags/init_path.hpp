// path_of_init() locates meseta-init, the program that is the first process of each container.
#pragma once

#include <string>

namespace meseta::cli {

// Returns the path of meseta-init, which is in the same folder as this program.
[[nodiscard]] std::string path_of_init();

}  // namespace meseta::cli
