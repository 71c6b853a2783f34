// parse_price() reads the price of an agent, such as `0.384/h` or `280/month`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

inline constexpr std::int64_t kPriceMax = 10'000'000'000'000;

// As AgentClass::price, at most kPriceMax.
[[nodiscard]] std::optional<std::int64_t> parse_price(std::string_view text);
// Reads a plain number as AgentClass::purchase_price, at most kPriceMax. It refuses more than two
// decimals, because many people write 4.200 for 4200.
[[nodiscard]] std::optional<std::int64_t> parse_purchase_price(std::string_view text);

}  // namespace meseta
