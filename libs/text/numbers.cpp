#include "text/numbers.hpp"

#include "engine/base/int128.hpp"

namespace meseta {

namespace {

// Formats a duration with its largest non-zero unit and the next smaller unit, such as `2d 3h`. The
// second unit is omitted if it is zero.
std::string long_duration_text(std::uint64_t ns) {
  constexpr std::array<NamedUnit, 4> kUnits{{{86'400, "d"}, {3600, "h"}, {60, "m"}, {1, "s"}}};
  std::uint64_t left = (ns + 500'000'000) / 1'000'000'000;
  std::string text;
  int parts = 0;
  for (const auto& [size, name] : kUnits) {
    if (parts > 0) ++parts;
    if (parts > 2) break;
    const std::uint64_t n = left / size;
    left %= size;
    if (n == 0) continue;
    if (parts == 0) parts = 1;
    if (!text.empty()) text += ' ';
    text += with_separators(n) + name;
  }
  return text;
}

}  // namespace

std::string with_one_decimal(std::uint64_t value, std::uint64_t divisor) {
  const auto tenths = static_cast<std::uint64_t>((Uint128{value} * 10 + divisor / 2) / divisor);
  std::string text = with_separators(tenths / 10);
  if (tenths % 10 != 0) text += "." + std::to_string(tenths % 10);
  return text;
}

std::string decimal(std::int64_t value, unsigned decimals) {
  std::string digits = std::to_string(magnitude(value));
  if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
  std::string fraction = digits.substr(digits.size() - decimals);
  digits.resize(digits.size() - decimals);
  fraction.erase(fraction.find_last_not_of('0') + 1);
  if (!fraction.empty()) digits += "." + fraction;
  return value < 0 ? "-" + digits : digits;
}

std::string with_separators(std::uint64_t n) {
  std::string text = std::to_string(n);
  for (std::size_t at = text.size(); at > 3;) {
    at -= 3;
    text.insert(at, 1, ',');
  }
  return text;
}

std::string exact_text(std::uint64_t amount, std::span<const NamedUnit> units) {
  while (units.size() > 1 && (amount == 0 || amount % units[0].size != 0)) units = units.subspan(1);
  return std::to_string(amount / units[0].size) + units[0].name;
}

std::string rounded_text(std::uint64_t amount, std::span<const NamedUnit> units) {
  while (units.size() > 1 && amount < units[0].size) units = units.subspan(1);
  const auto [size, name] = units[0];
  return (size == 1 ? std::to_string(amount) : with_one_decimal(amount, size)) + name;
}

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::array<NamedUnit, 4> kUnits{
      {{1U << 30U, " GiB"}, {1U << 20U, " MiB"}, {1U << 10U, " KiB"}, {1, " B"}}};
  return rounded_text(bytes, kUnits);
}

std::string to_text(Duration span) {
  constexpr std::array<NamedUnit, 4> kUnits{
      {{1'000'000'000, " s"}, {1'000'000, " ms"}, {1000, " us"}, {1, " ns"}}};
  const std::uint64_t ns = magnitude(span.ns);
  if (ns == 0) return "0 s";
  return (span.ns < 0 ? "-" : "") +
         (ns < 60'000'000'000 ? rounded_text(ns, kUnits) : long_duration_text(ns));
}

}  // namespace meseta
