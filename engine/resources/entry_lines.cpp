#include "engine/resources/entry_lines.hpp"

#include <algorithm>

#include "engine/resources/text_cursor.hpp"

namespace meseta {

std::string lines_as_entries(std::string_view text) {
  std::string entries(text);
  char before = '\0';  // The most recent character that is not whitespace.
  for (std::size_t i = 0; i < entries.size(); ++i) {
    char& c = entries[i];
    if (before == ':' && (c == '[' || c == '{')) {
      i = std::min(entries.find(c == '[' ? ']' : '}', i), entries.size() - 1);
    } else if (c == '\n') {
      c = ';';
    }
    if (!is_blank(entries[i])) before = entries[i];
  }
  return entries;
}

}  // namespace meseta
