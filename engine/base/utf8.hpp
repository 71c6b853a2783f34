// These functions find the character boundaries in UTF-8, which is the encoding of all texts. They
// also accept texts with invalid bytes.
#pragma once

#include <algorithm>
#include <boost/locale/utf.hpp>
#include <cstddef>
#include <string_view>

namespace meseta {

using Utf8 = boost::locale::utf::utf_traits<char>;

// Returns the size of the first character in bytes, or 0 if the text does not begin with a valid
// character.
inline std::size_t first_character_size(std::string_view text) {
  auto next = text.begin();
  const bool valid = boost::locale::utf::is_valid_codepoint(Utf8::decode(next, text.end()));
  return valid ? static_cast<std::size_t>(next - text.begin()) : 0;
}

inline std::size_t count_characters(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), Utf8::is_lead));
}

// Returns the longest prefix of `text` that has at most `size` bytes and does not end in the middle
// of a character.
inline std::string_view whole_characters(std::string_view text, std::size_t size) {
  while (0 < size && size < text.size() && Utf8::is_trail(text[size])) --size;
  return text.substr(0, size);
}

}  // namespace meseta
