#include "text/readable.hpp"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <utility>

#include "text/numbers.hpp"

namespace meseta::cli {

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
  if (megabytes < 1'024) return rounded(megabytes, 1) + "MB";
  if (megabytes < 1'024 * 1'024) return rounded(megabytes / 1'024, 10) + "GB";
  return rounded(megabytes / (1'024 * 1'024), 10) + "TB";
}

std::string readable_bytes(double bytes) {
  if (bytes < 1'024) return rounded(bytes, 1) + "B";
  const double kilobytes = bytes / 1'024;
  if (kilobytes < 1'024) return rounded(kilobytes, 10) + "KB";
  const double megabytes = kilobytes / 1'024;
  return megabytes < 1'024 ? rounded(megabytes, 10) + "MB" : readable_size(megabytes);
}

std::string readable_age(double seconds) {
  if (seconds < 0) return "-";
  const auto whole = static_cast<std::uint64_t>(seconds);
  constexpr std::array<std::pair<std::uint64_t, const char*>, 3> kUnits{
      {{86'400, "d"}, {3'600, "h"}, {60, "m"}}};
  for (const auto& [unit, name] : kUnits) {
    if (whole >= unit) return std::to_string(whole / unit) + name;
  }
  return std::to_string(whole) + "s";
}

}  // namespace meseta::cli
