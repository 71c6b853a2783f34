// read_ranges() and the similar functions here each parse a single value. Each starts at the
// cursor, and moves the cursor past the value.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/resources/cards.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/ranges.hpp"
#include "engine/resources/string_set.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

[[nodiscard]] Result<Ranges> read_ranges(TextCursor& cursor);
[[nodiscard]] Result<StringSet> read_string_set(TextCursor& cursor);
[[nodiscard]] Result<Cards> read_cards(TextCursor& cursor);

// Parses `text` with the function `read`, and returns an error if anything except whitespace
// follows the value.
template <class T>
[[nodiscard]] Result<T> read_whole(std::string_view text, Result<T> (*read)(TextCursor&)) {
  TextCursor cursor(text);
  Result<T> value = read(cursor);
  if (!value) return value;
  cursor.skip_blanks();
  if (!cursor.at_end()) return cursor.refuse_here("unexpected text after the value");
  return value;
}

// Returns the error `refusal` with the prefix `column N: ` added to its message.
[[nodiscard]] inline std::unexpected<Refusal> at_column(std::size_t column,
                                                        const Refusal& refusal) {
  return TextCursor::refuse_at(column, refusal.message);
}

}  // namespace meseta
