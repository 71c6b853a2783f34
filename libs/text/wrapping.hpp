// wrapped() breaks a text into lines of a limited width.
#pragma once

#include <cstddef>
#include <string>

namespace meseta {

struct TextLayout {
  std::size_t column = 0;  // The number of spaces by which each line is indented.
  // The maximum width of a line, including its indentation. A line with a single word may be
  // longer.
  std::size_t width = 80;
};

// Returns the text broken at spaces into lines that fit the layout. Line feeds in the text are
// kept.
[[nodiscard]] std::string wrapped(const std::string& text, TextLayout layout);

}  // namespace meseta
