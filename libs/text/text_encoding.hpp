// These functions normalize the ways in which programs save text: UTF-8 with or without a
// byte-order mark, UTF-16, and different line endings. Meseta's parsers expect UTF-8 with line
// feeds.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace meseta {

// Returns the text as UTF-8 without a byte-order mark. UTF-16 is recognized by its byte-order mark
// and converted. If the text has no line feed, its carriage returns become line feeds. All other
// bytes are returned unchanged.
[[nodiscard]] std::string utf8_text(std::string bytes);

// Returns the position of the first byte that is not valid UTF-8, or npos if the whole text is
// valid.
[[nodiscard]] std::size_t find_non_utf8(std::string_view text);

}  // namespace meseta
