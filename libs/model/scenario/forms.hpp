// forms.hpp has the checks for names, domains and lines of text in scenarios. How are values
// written?
//
// Durations and other numbers are read by engine/base/number_text.hpp. The forms are documented in
// docs/reference/scenarios.md.
#pragma once

#include <cstddef>
#include <string_view>

#include "engine/base/number_text.hpp"

namespace meseta {

// Up to 63 ASCII letters, digits, `_`, `.` and `-`. The first is a letter or a digit.
bool is_name(std::string_view text);

inline constexpr std::size_t kDomainPartsMax = 8;
// One to eight names joined by `/`.
bool is_domain(std::string_view text);

// At most `size_max` bytes, none of them a control character.
bool is_line(std::string_view text, std::size_t size_max);

}  // namespace meseta
