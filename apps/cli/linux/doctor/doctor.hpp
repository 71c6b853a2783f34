// `meseta doctor`: asks each master and agent, and says what is wrong or will be.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] Command doctor_command();

}  // namespace meseta::cli
