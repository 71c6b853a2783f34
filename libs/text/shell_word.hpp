// These functions quote arguments as a user would type them in a shell. They are used for the
// commands that the program prints.
#pragma once

#include <span>
#include <string>

namespace meseta {

// Returns the text as one shell argument, in single quotes if it needs them.
[[nodiscard]] std::string shell_word(const std::string& text);

// Returns the texts as shell arguments, each quoted if necessary and preceded by a space.
[[nodiscard]] std::string shell_words(std::span<const std::string> texts);

}  // namespace meseta
