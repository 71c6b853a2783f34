// TextCursor is a position in a text that is being parsed. It also creates the error messages.
//
// All parsers in this folder use TextCursor, so their error messages have the same form, as in
// `column 6: 'x' is not a number; expected a number such as 4 or 0.125`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// Formats user input for an error message: in single quotes, shortened to at most 40 bytes, and
// with `?` in place of control characters.
[[nodiscard]] std::string quote_input(std::string_view text);

// The old name of quote_input(). With a std::string argument, a call to quoted() can resolve to
// std::quoted instead, if any included header declares that function.
[[deprecated("use quote_input")]] [[nodiscard]] inline std::string quoted(std::string_view text) {
  return quote_input(text);
}

// Parses a text that has only decimal digits. Returns no value for any other text, or if the number
// does not fit into 64 bits.
[[nodiscard]] std::optional<std::uint64_t> read_number(std::string_view digits);

[[nodiscard]] constexpr bool is_blank(char c) {
  return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}
// Returns true for a space or a control character. Returns false for bytes above 127, because they
// are parts of UTF-8 characters.
[[nodiscard]] constexpr bool is_blank_or_control(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte <= 0x20 || byte == 0x7f;
}

class TextCursor {
 public:
  explicit TextCursor(std::string_view text) : text_(text) {}

  [[nodiscard]] bool at_end() const { return at_ == text_.size(); }
  [[nodiscard]] char peek() const { return at_end() ? '\0' : text_[at_]; }
  [[nodiscard]] std::size_t column() const { return at_ + 1; }

  void skip_blanks() {
    while (!at_end() && is_blank(text_[at_])) ++at_;
  }

  void step() { ++at_; }  // Advances by one byte. The cursor must not be at the end.

  // Skips whitespace. If the next character is `c`, consumes it and returns true. Otherwise returns
  // false.
  bool take(char c) {
    skip_blanks();
    if (at_end() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  // Consumes the text up to, but not including, the next byte that is in `stops`, or else up to the
  // end. Returns that text without surrounding whitespace.
  std::string_view take_until(std::string_view stops);

  // These functions create an error whose message names the cursor's current column, or the given
  // `column`.
  [[nodiscard]] std::unexpected<Refusal> refuse_here(const std::string& what) const {
    return refuse_at(column(), what);
  }
  [[nodiscard]] static std::unexpected<Refusal> refuse_at(std::size_t column,
                                                          const std::string& what) {
    return refuse("column " + std::to_string(column) + ": " + what);
  }

 private:
  std::string_view text_;
  std::size_t at_ = 0;
};

}  // namespace meseta
