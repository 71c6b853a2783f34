#include "model/scenario/price.hpp"

#include <array>
#include <string>
#include <utility>

#include "engine/base/int128.hpp"
#include "model/scenario/cluster.hpp"
#include "model/traces/trace_number.hpp"

namespace meseta {

std::optional<std::int64_t> parse_price(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, std::int64_t>, 5> kHours{
      {{"/h", 1},
       {"/hour", 1},
       {"/day", 24},
       {"/month", kPriceHours},
       {"/year", 12 * kPriceHours}}};
  for (const auto& [unit, hours] : kHours) {
    if (!text.ends_with(unit)) continue;
    const auto number = read_trace_number(text.substr(0, text.size() - unit.size()));
    if (!number || number->negative()) break;
    const Int128 billionths = Int128{number->whole} * 1'000'000'000 + number->billionths;
    const Int128 price = (billionths * kPriceHours / hours + 500) / 1000;
    if (price <= kPriceMax) return static_cast<std::int64_t>(price);
  }
  return std::nullopt;
}

std::optional<std::int64_t> parse_purchase_price(std::string_view text) {
  const std::size_t point = text.find('.');
  if (point != std::string_view::npos && text.size() - point > 3) return std::nullopt;
  return parse_price(std::string(text) + "/month");
}

}  // namespace meseta
