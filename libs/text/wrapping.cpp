#include "text/wrapping.hpp"

#include <algorithm>

namespace meseta {

std::string wrapped(const std::string& text, TextLayout layout) {
  std::string lines;
  std::string line;
  const auto end_line = [&] {
    if (!line.empty()) lines += std::string(layout.column, ' ') + line;
    lines += '\n';
    line.clear();
  };
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" \n", at), text.size());
    const std::string word = text.substr(at, end - at);
    if (!line.empty() && layout.column + line.size() + 1 + word.size() > layout.width) end_line();
    line += (line.empty() ? "" : " ") + word;
    if (end < text.size() && text[end] == '\n') end_line();
    at = end + 1;
  }
  if (!line.empty()) end_line();
  return lines;
}

}  // namespace meseta
