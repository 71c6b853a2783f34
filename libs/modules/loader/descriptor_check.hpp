// check_descriptor() decides whether this program can use a module.
//
// The module's API version must equal the program's. A module without compatible() must be built
// with the program's version of Meseta, or with an earlier version that has the same layout of all
// module types. A module with compatible() may be built with any earlier version that already had
// the current interface of the module's kind.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "modules/module.hpp"

namespace meseta {

// Returns an error if the module cannot be used. `program_version` has the form `0.1.0`. The
// module's compatible() is called only after all other checks have passed.
[[nodiscard]] Result<void> check_descriptor(const ModuleHead& head,
                                            std::string_view program_version);

}  // namespace meseta
