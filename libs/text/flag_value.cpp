#include "text/flag_value.hpp"

#include <charconv>

namespace meseta {

std::string quoted_value(const std::string& flag, const std::string& value) {
  constexpr std::size_t kQuotedMax = 200;  // Bytes.
  return flag + ": '" + value.substr(0, kQuotedMax) + (value.size() > kQuotedMax ? "...'" : "'");
}

std::unexpected<Refusal> invalid_value(const std::string& flag, const std::string& value,
                                       const std::string& expected) {
  return refuse(quoted_value(flag, value) + ": expected " + expected);
}

Result<std::uint64_t> parse_number(const std::string& flag, const std::string& text,
                                   std::uint64_t min, std::uint64_t max) {
  std::uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc{} || rest != end || number < min || number > max) {
    return invalid_value(
        flag, text, "a whole number from " + std::to_string(min) + " to " + std::to_string(max));
  }
  return number;
}

}  // namespace meseta
