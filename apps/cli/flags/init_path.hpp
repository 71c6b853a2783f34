// path_of_init: where meseta-init is installed, the first process of each container.
#pragma once

#include <string>

namespace meseta::cli {

// In the folder of this program.
[[nodiscard]] std::string path_of_init();

}  // namespace meseta::cli
