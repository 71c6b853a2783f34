// module_project() is the set of files with which a new module begins.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::cli {

struct ProjectFile {
  std::string name;
  std::string text;
};

// Refuses an unknown kind, and a name that no module can have.
[[nodiscard]] Result<std::vector<ProjectFile>> module_project(const std::string& kind,
                                                              const std::string& name);

// `allocator, anonymous, ... or secret_resolver`
[[nodiscard]] std::string module_kinds();

}  // namespace meseta::cli
