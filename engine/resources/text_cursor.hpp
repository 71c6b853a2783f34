// TextCursor is a position in a text that is being parsed. It also creates the error messages.
//
// All parsers in this folder use it, so their errors have one form:
// `column 6: 'x' is not a number; expected a number such as 4 or 0.125`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// Input as shown in error messages: in quotes, at most 40 bytes, with `?` for control characters.
[[nodiscard]] std::string quote_input(std::string_view text);

// For a std::string, a call by this name finds std::quoted wherever a header declares that.
[[deprecated("use quote_input")]] [[nodiscard]] inline std::string quoted(std::string_view text) {
  return quote_input(text);
}

// The value of a text with decimal digits only. Nullopt for other texts and above 64 bits.
[[nodiscard]] std::optional<std::uint64_t> read_number(std::string_view digits);

[[nodiscard]] constexpr bool is_blank(char c) {
  return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}
// True for space and control characters. Bytes above 127 are parts of UTF-8 and allowed.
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

  void step() { ++at_; }  // Must not be at the end.

  // Skips blanks and then `c`. Returns false if another character follows.
  bool take(char c) {
    skip_blanks();
    if (at_end() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  // Returns the text up to the next of the bytes in `stops` or the end, without blanks around it.
  std::string_view take_until(std::string_view stops);

  // An error at the present position, or at `column`.
  [[nodiscard]] tl::unexpected<Refusal> refuse_here(const std::string& what) const {
    return refuse_at(column(), what);
  }
  [[nodiscard]] static tl::unexpected<Refusal> refuse_at(std::size_t column,
                                                         const std::string& what) {
    return refuse("column " + std::to_string(column) + ": " + what);
  }

 private:
  std::string_view text_;
  std::size_t at_ = 0;
};

}  // namespace meseta
