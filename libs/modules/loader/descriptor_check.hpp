// These functions decide whether this program can use a module.
//
// The module's API version must equal the program's. A module without compatible() must be built
// with the program's version of Meseta. A module with compatible() may also be built with an
// earlier version that has the same API version.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "modules/module.hpp"

namespace meseta {

inline constexpr const char* kNotAModule =
    "the symbol is not a Meseta module; expected a symbol defined with MESETA_MODULE";

// Returns an error if `content` is the file of a library whose modules have another API version.
// Call it before the library is loaded, because loading runs the library's static initializers. A
// file without modules passes, so that the later steps can say what is wrong with it.
[[nodiscard]] Result<void> check_library_file(std::string_view content);

// Returns an error if the module cannot be used. `program_version` has the form `0.1.0`. The
// module's compatible() is called only after all other checks have passed.
[[nodiscard]] Result<void> check_descriptor(const ModuleHead& head,
                                            std::string_view program_version);

}  // namespace meseta
