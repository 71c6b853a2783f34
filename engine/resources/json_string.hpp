// append_json_string() writes a text as a JSON string, with quotes and escapes.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/utf8.hpp"

namespace meseta {

enum class JsonEscapes : std::uint8_t {
  // Bytes above 126 are copied unchanged, so that file contents and commands can have any encoding.
  Lossless,
  // A line feed is written as `\n`, DEL is escaped, and bytes that are not valid UTF-8 are replaced
  // by U+FFFD.
  Readable,
};

template <JsonEscapes Escapes>
void append_json_string(std::string& json, std::string_view text) {
  constexpr bool kReadable = Escapes == JsonEscapes::Readable;
  constexpr std::string_view kHex = "0123456789abcdef";
  // A table of the bytes that need no escaping. One lookup is faster than four comparisons for each
  // byte.
  static constexpr auto kPlain = [] {
    std::array<bool, 256> plain{};
    for (std::size_t c = ' '; c < (kReadable ? 0x7f : 256); ++c) plain[c] = c != '"' && c != '\\';
    return plain;
  }();
  json += '"';
  std::size_t copied = 0;
  for (std::size_t i = 0;; ++i) {
    while (i < text.size() && kPlain[static_cast<unsigned char>(text[i])]) ++i;
    if (i == text.size()) break;
    const auto byte = static_cast<unsigned char>(text[i]);
    if (const std::size_t size = byte > 0x7f ? first_character_size(text.substr(i)) : 0) {
      i += size - 1;
      continue;
    }
    json += text.substr(copied, i - copied);
    copied = i + 1;
    json += '\\';
    if (byte == '"' || byte == '\\') {
      json += text[i];
    } else if (byte == '\n' && kReadable) {
      json += 'n';
    } else if (byte > 0x7f) {
      json += "ufffd";
    } else {
      json += "u00";
      json += kHex[byte >> 4U];
      json += kHex[byte & 0xfU];
    }
  }
  json += text.substr(copied);
  json += '"';
}

// Appends `value`, which is already JSON, and replaces each byte that is not valid UTF-8 by the
// escape for U+FFFD. This is safe because such bytes can only occur inside JSON strings.
inline void append_json_as_utf8(std::string& json, std::string_view value) {
  std::size_t copied = 0;
  for (std::size_t i = 0;; ++i) {
    while (i < value.size() && static_cast<unsigned char>(value[i]) < 0x80) ++i;
    if (i == value.size()) break;
    if (const std::size_t size = first_character_size(value.substr(i))) {
      i += size - 1;
      continue;
    }
    json.append(value.substr(copied, i - copied)).append("\\ufffd");
    copied = i + 1;
  }
  json += value.substr(copied);
}

}  // namespace meseta
