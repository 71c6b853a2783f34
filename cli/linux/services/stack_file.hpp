// read_stack() reads a services file for a real cluster, with the secrets, files and templates that
// it names. The result does not depend on any of them, nor on the current folder.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/stack.hpp"

namespace meseta::cli {

[[nodiscard]] Result<services::Stack> read_stack(const std::string& path,
                                                 const std::vector<std::string>& overrides);
// What identifies the file from one `meseta up` to the next. Empty for a pipe.
[[nodiscard]] std::string origin_of_stack(const std::string& path);

}  // namespace meseta::cli
