#include "text/numbers.hpp"

#include <array>

#include "engine/base/int128.hpp"

namespace meseta {

namespace {

struct Scale {
  std::uint64_t size;
  const char* name;
};

// The two largest units, without zeros.
std::string long_span(std::uint64_t ns) {
  constexpr std::array kScales{Scale{86'400, "d"}, Scale{3600, "h"}, Scale{60, "m"}, Scale{1, "s"}};
  std::uint64_t left = (ns + 500'000'000) / 1'000'000'000;
  std::string text;
  int parts = 0;
  for (const auto& [size, name] : kScales) {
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
  std::string digits = std::to_string(without_sign(value));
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

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::array kScales{Scale{1ULL << 30U, " GiB"}, Scale{1ULL << 20U, " MiB"},
                               Scale{1ULL << 10U, " KiB"}};
  for (const auto& [size, name] : kScales) {
    if (bytes >= size) return with_one_decimal(bytes, size) + name;
  }
  return std::to_string(bytes) + " B";
}

std::string to_text(Duration span) {
  constexpr std::array kScales{Scale{1'000'000'000, " s"}, Scale{1'000'000, " ms"},
                               Scale{1000, " us"}};
  const std::string sign = span.ns < 0 ? "-" : "";
  const std::uint64_t ns = without_sign(span.ns);
  if (ns == 0) return "0 s";
  if (ns >= 60'000'000'000) return sign + long_span(ns);
  for (const auto& [size, name] : kScales) {
    if (ns >= size) return sign + with_one_decimal(ns, size) + name;
  }
  return sign + std::to_string(ns) + " ns";
}

}  // namespace meseta
