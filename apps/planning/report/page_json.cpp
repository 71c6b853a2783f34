#include "planning/report/page_json.hpp"

#include <array>
#include <charconv>
#include <cmath>

namespace meseta::planning::page_json {

std::string text(std::string_view value) {
  std::string json;
  for (const char c : json_quoted(value)) {
    if (c == '<') {
      json += "\\u003c";
    } else {
      json += c;
    }
  }
  return json;
}

std::string number(std::optional<double> value) {
  if (!value || !std::isfinite(*value)) return "null";
  std::array<char, 32> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), *value).ptr};
}

std::string object(std::initializer_list<std::pair<std::string_view, std::string_view>> members) {
  return json_object(members);
}

}  // namespace meseta::planning::page_json
