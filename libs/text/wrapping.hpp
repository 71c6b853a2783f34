// Wrapping is the division of a text into lines of a limited width.
#pragma once

#include <cstddef>
#include <string>

namespace meseta {

struct TextLayout {
  std::size_t column = 0;  // Of the first character of each line.
  std::size_t width = 80;  // Of whole lines. A single word may be longer.
};

// The text in lines that fit. Line feeds in the text are kept.
[[nodiscard]] std::string wrapped(const std::string& text, TextLayout layout);

}  // namespace meseta
