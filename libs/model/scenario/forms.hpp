// forms.hpp checks the syntax of names, domains and single lines of text in scenarios.
//
// engine/base/number_text.hpp parses durations and other numbers. docs/reference/scenarios.md
// documents all of these formats.
#pragma once

#include <cstddef>
#include <string_view>

#include "engine/base/number_text.hpp"

namespace meseta {

// Returns true if `text` consists of 1 to 63 ASCII letters, digits, `_`, `.` and `-`, and begins
// with a letter or a digit.
bool is_name(std::string_view text);
// Returns true if `text` consists of 1 to 63 lower-case letters, digits and `-`, and neither begins
// nor ends with `-`.
bool is_dns_label(std::string_view text);

inline constexpr std::size_t kDomainPartsMax = 8;
// Returns true if `text` consists of one to eight valid names (see is_name()) separated by `/`.
bool is_domain(std::string_view text);

// Returns true if `text` has at most `size_max` bytes and contains no control character.
bool is_line(std::string_view text, std::size_t size_max);

}  // namespace meseta
