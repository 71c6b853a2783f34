#include "backends/linux/containers/containerizers/docker/parameter_values.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta::docker {

Pair cut_at(std::string_view text, char mark) {
  const std::size_t at = std::min(text.find(mark), text.size());
  return {std::string(text.substr(0, at)), std::string(text.substr(std::min(at + 1, text.size())))};
}

std::vector<std::string> split_at(std::string_view text, char mark) {
  std::vector<std::string> parts;
  for (std::size_t begin = 0, end = 0; end != std::string_view::npos; begin = end + 1) {
    end = text.find(mark, begin);
    parts.emplace_back(text.substr(begin, end - begin));
  }
  return parts;
}

std::string in_lower_case(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(),
                 [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return text;
}

Result<std::int64_t> read_number(std::string_view text) {
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc() || rest != end) return refuse("expected a number");
  return number;
}

Result<std::int64_t> read_bytes(std::string_view text) {
  constexpr std::string_view kUnits = "bkmgt";
  constexpr std::int64_t kMost = std::int64_t{1} << 50U;
  if (text == "-1") return -1;
  const std::string all = in_lower_case(std::string(text));
  const std::size_t at = std::min(all.find_first_of(kUnits), all.size());
  const std::size_t unit = at == all.size() ? 0 : kUnits.find(all[at]);
  const std::string rest = all.substr(std::min(at + 1, all.size()));
  const auto amount = parse_quantity(text.substr(0, at));
  if (!amount || amount->milli > (kMost >> (10U * unit)) * 1'000 ||
      (!rest.empty() && rest != "b" && rest != "ib")) {
    return refuse("expected a size such as 64m");
  }
  return (amount->milli << (10U * unit)) / 1'000;
}

Result<std::int64_t> read_duration(std::string_view text) {
  if (text == "0") return 0;
  const auto span = parse_duration(text);
  if (!span) return refuse("expected a duration such as 1m30s");
  return *span;
}

Result<bool> read_bool(std::string_view text) {
  const std::string word = in_lower_case(std::string(text));
  if (word.empty() || word == "true" || word == "t" || word == "1") return true;
  if (word == "false" || word == "f" || word == "0") return false;
  return refuse("expected true or false");
}

Result<void> set_bool(const std::string& field, const std::string& value, JsonObject& to) {
  const auto on = read_bool(value);
  TRY(on);
  to.set(field, *on ? "true" : "false");
  return {};
}

Result<std::vector<Pair>> read_fields(std::string_view text) {
  std::vector<std::string> parts(1);
  bool quoted = false;
  char before = '\0';
  for (const char letter : text) {
    if (letter == '"') quoted = !quoted;
    if (letter == ',' && !quoted) {
      parts.emplace_back();
    } else if (letter != '"' || (quoted && before == '"')) {
      // Inside quotes, two quote characters stand for one.
      parts.back() += letter;
    }
    before = letter;
  }
  if (quoted) return refuse("expected a closing quote");
  std::vector<Pair> fields;
  for (const std::string& part : parts) {
    const auto [key, value] = cut_at(part, '=');
    fields.emplace_back(in_lower_case(key), value);
  }
  return fields;
}

Result<void> prefix_error(const std::string& name, Result<void> applied) {
  if (applied) return applied;
  return refuse("parameter '" + name + "': " + applied.error().message);
}

}  // namespace meseta::docker
