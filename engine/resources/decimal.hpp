// Decimal is the exact value of a decimal number in a text, such as `4`, `0.125` or `1e3`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace meseta {

// Represents the number 0.<digits> * 10^point. `digits` has no leading zeros, and is empty for the
// number zero.
struct Decimal {
  std::string digits;
  std::int64_t point = 0;
};

// Parses the whole text as a decimal number without a sign. Returns no value if the text is not
// such a number. An exponent above 9999 is treated as 9999, because no caller accepts numbers that
// large.
[[nodiscard]] std::optional<Decimal> read_decimal(std::string_view text);

}  // namespace meseta
