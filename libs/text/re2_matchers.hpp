// Re2Matchers is the RE2 implementation of regular expressions in offer constraints.
//
// Matching takes time linear in the length of the text and uses a limited amount of memory, so a
// framework cannot stall the allocator. A regular expression is refused if RE2 cannot parse it, if
// its compiled program does not fit into `memory_bytes_max`, or if the program has more than
// `program_size_max` instructions. The size of a program depends on the installed version of RE2.
// In version 20220601, n plain characters need n + 4 instructions, and 4096 bytes are too few for
// large character classes such as `\pL`.
//
// Regular expressions and texts are UTF-8. An expression that is not valid UTF-8 is refused. In a
// text, `.` and character classes match whole characters, and never a byte of an invalid sequence.
// Only `\C` matches a single byte. `(?i)` uses Unicode's simple case folding, but `\d`, `\w`, `\s`
// and `\b` know only ASCII. `.` does not match a newline unless `(?s)` is set. A zero byte is an
// ordinary character.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "engine/constraints/text_matchers.hpp"

namespace meseta {

class Re2Matchers final : public TextMatchers {
 public:
  struct Options {
    // The memory that RE2 may use for one compiled expression and its matching. Must be at least 1.
    std::int64_t memory_bytes_max = 4096;
    // The maximum number of instructions in a compiled expression.
    std::uint32_t program_size_max = 100;
  };

  Re2Matchers() : Re2Matchers(Options{}) {}
  explicit Re2Matchers(Options options);

  [[nodiscard]] Result<std::unique_ptr<TextMatcher>> compile(std::string_view regex) override;

 private:
  Options options_;
};

}  // namespace meseta
