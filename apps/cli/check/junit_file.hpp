// write_junit() is the effect of `--junit`.
#pragma once

#include <string>

#include "planning/check/junit.hpp"

namespace meseta::cli {

// Returns `status`. If the file cannot be written: an error, and BadInput in place of Met.
[[nodiscard]] int write_junit(const std::string& path, const planning::JUnitSuite& suite,
                              int status);

}  // namespace meseta::cli
