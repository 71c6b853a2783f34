// program_id() distinguishes this build of the program from all other builds.
#pragma once

#include <string>

namespace meseta::planning {

// Returns the build id that the linker has written into the program, or an empty string if there is
// none.
[[nodiscard]] std::string program_id();

}  // namespace meseta::planning
