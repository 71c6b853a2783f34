// check_descriptor() is the rule for which modules a program can use.
//
// The API version must be equal. A module without compatible() must be built with the program's
// version. With it, the version can also be an earlier one, from the first with its kind on.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "modules/module.hpp"

namespace meseta {

// `program_version` is such as `0.1.0`. Calls the module's compatible(), if all else is right.
[[nodiscard]] Result<void> check_descriptor(const ModuleHead& head,
                                            std::string_view program_version);

}  // namespace meseta
