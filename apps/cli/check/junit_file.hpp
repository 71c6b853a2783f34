// write_junit() writes the JUnit XML file that the flag `--junit` asks for.
#pragma once

#include <string>

#include "planning/check/junit.hpp"

namespace meseta::cli {

// Writes `suite` to `path` as JUnit XML and returns the exit status, which is normally `status`. If
// the file cannot be written, prints an error, and returns BadInput if `status` is Met.
[[nodiscard]] int write_junit(const std::string& path, const planning::JUnitSuite& suite,
                              int status);

}  // namespace meseta::cli
