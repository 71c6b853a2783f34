// These functions print the output or the error message of a subcommand, and return its exit
// status.
#pragma once

#include <string>

#include "text/exit_status.hpp"

namespace meseta::cli {

// Prints `meseta: <message>` on stderr.
void complain(const std::string& message);

// Prints `meseta: <message>` on stderr and returns the exit status BadInput.
int bad_input(const std::string& message);

// Writes the text to stdout and returns `status`. If the write fails, prints an error and returns
// BadInput.
int print_out(const std::string& text, int status);

}  // namespace meseta::cli
