// Shell words: arguments as a user would type them, in commands that the program prints.
#pragma once

#include <span>
#include <string>

namespace meseta {

// Quoted, if necessary.
[[nodiscard]] std::string shell_word(const std::string& text);

// Each of them after a blank.
[[nodiscard]] std::string shell_words(std::span<const std::string> texts);

}  // namespace meseta
