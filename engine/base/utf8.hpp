// UTF-8 is the encoding of all texts. These functions find its characters, also among invalid
// bytes.
#pragma once

#include <algorithm>
#include <boost/locale/utf.hpp>
#include <cstddef>
#include <string_view>

namespace meseta {

using Utf8 = boost::locale::utf::utf_traits<char>;

// The number of bytes of the first character. 0 if the text does not begin with a valid one.
inline std::size_t first_character_size(std::string_view text) {
  auto next = text.begin();
  const bool valid = boost::locale::utf::is_valid_codepoint(Utf8::decode(next, text.end()));
  return valid ? static_cast<std::size_t>(next - text.begin()) : 0;
}

inline std::size_t count_characters(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), Utf8::is_lead));
}

// The first `size` bytes, or fewer so that no character is cut.
inline std::string_view whole_characters(std::string_view text, std::size_t size) {
  while (0 < size && size < text.size() && Utf8::is_trail(text[size])) --size;
  return text.substr(0, size);
}

}  // namespace meseta
