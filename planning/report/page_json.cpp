#include "planning/report/page_json.hpp"

#include <array>
#include <charconv>
#include <cmath>

namespace meseta::cli::page_json {

std::string text(std::string_view value) {
  constexpr std::string_view kHex = "0123456789abcdef";
  std::string json = "\"";
  for (const char letter : value) {
    const auto code = static_cast<unsigned char>(letter);
    if (code < 0x20 || letter == '<') {
      json += "\\u00";
      json += kHex[code / 16];
      json += kHex[code % 16];
      continue;
    }
    if (letter == '"' || letter == '\\') json += '\\';
    json += letter;
  }
  json += '"';
  return json;
}

std::string number(std::optional<double> value) {
  if (!value || !std::isfinite(*value)) return "null";
  std::array<char, 32> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), *value).ptr};
}

std::string object(std::initializer_list<std::pair<std::string_view, std::string_view>> members) {
  std::string json = "{";
  for (const auto& [name, value] : members) {
    if (json.size() > 1) json += ',';
    json += text(name);
    json += ':';
    json += value;
  }
  json += '}';
  return json;
}

}  // namespace meseta::cli::page_json
