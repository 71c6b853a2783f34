// These functions convert environment variables between `NAME=value` strings and the name-value
// pairs that modules use.
#pragma once

#include <string>
#include <vector>

#include "modules/named_values.hpp"

namespace meseta {

[[nodiscard]] NamedValues split_variables(const std::vector<std::string>& variables);
[[nodiscard]] std::vector<std::string> joined_variables(const NamedValues& variables);

}  // namespace meseta
