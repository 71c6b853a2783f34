#include "engine/base/number_text.hpp"

#include <algorithm>
#include <array>

#include "engine/base/int128.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kMillion = 1'000'000;

bool is_digit(char c) { return '0' <= c && c <= '9'; }
bool is_letter(char c) { return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z'); }

std::string_view take_while(std::string_view& rest, bool (*keep)(char)) {
  const auto end = std::find_if_not(rest.begin(), rest.end(), keep);
  const auto size = static_cast<std::size_t>(end - rest.begin());
  const std::string_view taken = rest.substr(0, size);
  rest.remove_prefix(size);
  return taken;
}

// Removes a number such as `12` or `12.5` from the front of `rest`, and returns it multiplied by
// `unit`. Returns no value unless the product is a whole number that fits into 64 bits.
std::optional<std::int64_t> take_decimal(std::string_view& rest, std::int64_t unit) {
  const std::string_view whole = take_while(rest, is_digit);
  std::string_view decimals;
  if (rest.starts_with('.')) {
    rest.remove_prefix(1);
    decimals = take_while(rest, is_digit);
    if (decimals.empty()) return std::nullopt;
  }
  if (whole.empty() || whole.size() > 18 || decimals.size() > 18) return std::nullopt;

  Int128 value = 0;
  for (const char c : whole) value = value * 10 + (c - '0');
  value *= unit;
  Int128 divisor = 1;
  Int128 numerator = 0;
  for (const char c : decimals) {
    numerator = numerator * 10 + (c - '0');
    divisor *= 10;
  }
  numerator *= unit;
  if (numerator % divisor != 0) return std::nullopt;
  value += numerator / divisor;
  if (value > INT64_MAX) return std::nullopt;
  return static_cast<std::int64_t>(value);
}

struct Unit {
  std::string_view name;
  std::int64_t ns;
};

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::array<Unit, 13> kUnits = {{{"ns", 1},
                                          {"us", 1'000},
                                          {"ms", 1'000'000},
                                          {"s", kSecond},
                                          {"secs", kSecond},
                                          {"m", 60 * kSecond},
                                          {"mins", 60 * kSecond},
                                          {"h", 3600 * kSecond},
                                          {"hrs", 3600 * kSecond},
                                          {"d", 86'400 * kSecond},
                                          {"days", 86'400 * kSecond},
                                          {"w", 604'800 * kSecond},
                                          {"weeks", 604'800 * kSecond}}};

// Removes one part of a duration, such as `1.5h`, from the front of `rest`, and returns it in
// nanoseconds. The unit is read first, because take_decimal() needs it to convert the number.
std::optional<std::int64_t> take_duration_part(std::string_view& rest) {
  std::string_view after = rest;
  take_while(after, [](char c) { return is_digit(c) || c == '.'; });
  const std::string_view number = rest.substr(0, rest.size() - after.size());
  const std::string_view name = take_while(after, is_letter);
  const auto unit = std::find_if(kUnits.begin(), kUnits.end(),
                                 [&](const Unit& known) { return known.name == name; });
  if (unit == kUnits.end()) return std::nullopt;
  std::string_view number_rest = number;
  const auto value = take_decimal(number_rest, unit->ns);
  if (!number_rest.empty()) return std::nullopt;
  rest = after;
  return value;
}

}  // namespace

std::optional<std::int64_t> parse_duration(std::string_view text) {
  std::int64_t sum = 0;
  do {
    const auto part = take_duration_part(text);
    if (!part || __builtin_add_overflow(sum, *part, &sum)) return std::nullopt;
  } while (!text.empty());
  return sum;
}

std::string print_duration(std::int64_t ns) {
  constexpr std::array<std::string_view, 6> kNames = {"h", "m", "s", "ms", "us", "ns"};
  if (ns == 0) return "0s";
  for (const std::string_view name : kNames) {
    const auto* const unit = std::find_if(kUnits.begin(), kUnits.end(),
                                          [&](const Unit& known) { return known.name == name; });
    if (ns % unit->ns == 0) return std::to_string(ns / unit->ns) + std::string(name);
  }
  return {};  // Not reached, because the unit `ns` always matches.
}

std::optional<std::int64_t> parse_odds(std::string_view text) {
  const std::size_t in = text.find(" in ");
  if (in == std::string_view::npos) {
    const auto share = take_decimal(text, kMillion / 100);
    if (!share || text != "%" || *share > kMillion) return std::nullopt;
    return share;
  }
  std::string_view of = text.substr(in + 4);
  std::string_view some = text.substr(0, in);
  const auto all = take_decimal(of, 1);
  const auto hits = take_decimal(some, 1);
  if (!all || !hits || !of.empty() || !some.empty()) return std::nullopt;
  if (*hits == 0 || *hits > *all || *all > kMillion) return std::nullopt;
  return *hits * kMillion / *all;
}

std::string print_odds(std::int64_t millionths) {
  constexpr std::int64_t kPerCent = kMillion / 100;
  std::string text = std::to_string(millionths / kPerCent);
  if (const std::int64_t rest = millionths % kPerCent; rest != 0) {
    std::string decimals = std::to_string(kPerCent + rest).substr(1);
    decimals.erase(decimals.find_last_not_of('0') + 1);
    text += "." + decimals;
  }
  return text + "%";
}

std::optional<std::int64_t> parse_thousandths(std::string_view text) {
  const auto value = take_decimal(text, 1000);
  return text.empty() ? value : std::nullopt;
}

}  // namespace meseta
