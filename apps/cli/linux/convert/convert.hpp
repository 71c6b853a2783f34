// `meseta convert` is the command that converts a Compose file or a Marathon file to a services
// file.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command convert_command();

}  // namespace meseta::cli
