// Re2Matchers is the RE2 implementation of regular expressions in offer constraints.
//
// Matching takes time linear in the text and a limited amount of memory, so a framework cannot
// stall the allocator. A regular expression is refused if RE2 cannot parse it, if its program does
// not fit into `memory_bytes_max`, or if the program has more than `program_size_max` instructions.
// The installed version of RE2 defines both numbers. In version 20220601, n plain characters are n
// + 4 instructions, and 4096 bytes are too few for large character classes such as `\pL`.
//
// Regular expressions and texts are UTF-8. An expression that is not UTF-8 is refused. In texts,
// `.` and classes match whole characters, never a single byte of an invalid one. Only `\C` matches
// a byte.
// `(?i)` uses the simple case folding of Unicode, but `\d`, `\w`, `\s` and `\b` know only ASCII.
// `.` matches no newline unless `(?s)` is set. A zero byte is an ordinary character.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "engine/constraints/text_matchers.hpp"

namespace meseta {

class Re2Matchers final : public TextMatchers {
 public:
  struct Options {
    std::int64_t memory_bytes_max =
        4096;  // At least 1. Limit of RE2 for the program and its matching.
    std::uint32_t program_size_max = 100;  // Instructions.
  };

  Re2Matchers() : Re2Matchers(Options{}) {}
  explicit Re2Matchers(Options options);

  [[nodiscard]] Result<std::unique_ptr<TextMatcher>> compile(std::string_view regex) override;

 private:
  Options options_;
};

}  // namespace meseta
