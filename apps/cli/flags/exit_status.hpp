// Exit status: how subcommands end, and how they report errors.
#pragma once

#include <string>

#include "text/exit_status.hpp"

namespace meseta::cli {

// Prints `meseta: <message>` on stderr.
void complain(const std::string& message);

// The same, and returns BadInput.
int bad_input(const std::string& message);

// Writes the text to stdout and returns `status`. If that fails: an error, and BadInput.
int print_out(const std::string& text, int status);

}  // namespace meseta::cli
