#include "text/readable.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>

#include "text/numbers.hpp"

namespace meseta {

namespace {

std::string rounded(double number, double parts) {
  std::array<char, 64> text{};
  const double value = std::round(number * parts) / parts;
  const auto end =
      std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed).ptr;
  return {text.data(), end};
}

}  // namespace

std::string counted(std::uint64_t count, const std::string& noun) {
  return with_separators(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string readable_number(double number) { return rounded(number, 1'000); }

std::string readable_size(double megabytes) {
  return megabytes < 1'024 ? rounded(megabytes, 1) + "MB" : readable_bytes(megabytes * 0x1p20);
}

std::string readable_bytes(double bytes) {
  // The upper bound ensures that the value fits into 64 bits.
  const double whole = std::clamp(std::round(bytes), 0.0, 0x1.fp63);
  std::string text = rounded_text(static_cast<std::uint64_t>(whole), kByteUnits);
  // Thousands separators are removed, because scripts also read these tables.
  std::erase(text, ',');
  return text;
}

std::string readable_age(double seconds) {
  if (seconds < 0) return "-";
  const auto whole = static_cast<std::uint64_t>(seconds);
  constexpr std::array<NamedUnit, 3> kUnits{{{86'400, "d"}, {3'600, "h"}, {60, "m"}}};
  for (const auto& [unit, name] : kUnits) {
    if (whole >= unit) return std::to_string(whole / unit) + name;
  }
  return std::to_string(whole) + "s";
}

}  // namespace meseta
