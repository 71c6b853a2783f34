#include "engine/resources/quantity.hpp"

#include "engine/resources/decimal.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr std::string_view kExpected = "; expected a number such as 4 or 0.125";

}  // namespace

Result<Quantity> parse_quantity(std::string_view text) {
  if (text.starts_with('-') || text.starts_with('+')) {
    return refuse(quote_input(text) + " has a sign" + std::string(kExpected));
  }
  const auto decimal = read_decimal(text);
  if (!decimal) return refuse(quote_input(text) + " is not a number" + std::string(kExpected));
  if (decimal->digits.empty()) return Quantity{};

  const Refusal too_large{quote_input(text) + " is too large; at most " + to_string(kQuantityMax)};
  // The number of digits before the decimal point once the value is multiplied by 1000.
  const std::int64_t whole_digits = decimal->point + 3;
  if (whole_digits > 17) return std::unexpected(too_large);
  std::int64_t milli = 0;
  for (std::int64_t i = 0; i < whole_digits; ++i) {
    const auto at = static_cast<std::size_t>(i);
    milli = milli * 10 + (at < decimal->digits.size() ? decimal->digits[at] - '0' : 0);
  }
  if (whole_digits >= 0) {
    const auto next = static_cast<std::size_t>(whole_digits);
    if (next < decimal->digits.size() && decimal->digits[next] >= '5') ++milli;
  }
  if (milli == 0) {
    return refuse(quote_input(text) + " is too small; at least 0.001");
  }
  if (milli > kQuantityMax.milli) return std::unexpected(too_large);
  return Quantity{milli};
}

std::string to_string(Quantity quantity) {
  const std::int64_t milli = quantity.milli;
  const std::uint64_t size =
      milli < 0 ? 0 - static_cast<std::uint64_t>(milli) : static_cast<std::uint64_t>(milli);
  std::string text = (milli < 0 ? "-" : "") + std::to_string(size / 1000);
  if (size % 1000 == 0) return text;
  std::string fraction = std::to_string(1000 + size % 1000);
  fraction[0] = '.';
  while (fraction.back() == '0') fraction.pop_back();
  return text + fraction;
}

}  // namespace meseta
