// parse_price() reads the price of an agent, such as `0.384/h` or `280/month`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

inline constexpr std::int64_t kPriceMax = 10'000'000'000'000;

// Returns the monthly price in millionths of the currency, as in AgentClass::price. Returns nullopt
// if the text is invalid or the result exceeds kPriceMax.
[[nodiscard]] std::optional<std::int64_t> parse_price(std::string_view text);
// Parses a plain number and returns it in millionths, as in AgentClass::purchase_price. Returns
// nullopt if the text is invalid or the result exceeds kPriceMax. More than two decimals are
// invalid, because many people write 4.200 when they mean 4200.
[[nodiscard]] std::optional<std::int64_t> parse_purchase_price(std::string_view text);

}  // namespace meseta
