// program_id() tells this program from each other build of it.
#pragma once

#include <string>

namespace meseta::planning {

// The build id that the linker has written into the program. Empty if there is none.
[[nodiscard]] std::string program_id();

}  // namespace meseta::planning
