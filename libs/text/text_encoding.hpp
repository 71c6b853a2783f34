// text_encoding is how programs save text: UTF-8 with or without a byte-order mark, or UTF-16, and
// the ends of lines. The readers of Meseta expect UTF-8 and line feeds.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace meseta {

// The text in UTF-8 without a byte-order mark. UTF-16 is recognized by its mark. If carriage
// returns alone end the lines, they become line feeds. Other bytes are returned unchanged.
[[nodiscard]] std::string utf8_text(std::string bytes);

// The position of the first byte that is not UTF-8, or npos.
[[nodiscard]] std::size_t find_non_utf8(std::string_view text);

}  // namespace meseta
