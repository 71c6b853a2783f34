// `meseta convert` is the command that writes a services file for one of Compose or Marathon.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command convert_command();

}  // namespace meseta::cli
