// module_project() returns the initial files of a new module's project.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::cli {

struct ProjectFile {
  std::string name;
  std::string text;
};

// Returns the files for a new module of this kind and name. Returns an error if the kind is unknown
// or the name is not a valid module name.
[[nodiscard]] Result<std::vector<ProjectFile>> module_project(const std::string& kind,
                                                              const std::string& name);

// Returns the kinds of modules as a list for messages: `allocator, anonymous, ... or
// secret_resolver`.
[[nodiscard]] std::string module_kinds();

}  // namespace meseta::cli
