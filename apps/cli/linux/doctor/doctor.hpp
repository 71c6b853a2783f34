// `meseta doctor` queries each master and agent, and reports current and upcoming problems.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] Command doctor_command();

}  // namespace meseta::cli
