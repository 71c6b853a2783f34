#include "model/convert/compose_variables.hpp"

#include <algorithm>
#include <cctype>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::convert {

namespace {

constexpr int kSubstitutionDepthMax = 16;
constexpr std::size_t kInsertedBytesMax = 16U << 20U;

std::string_view take_front(std::string_view& text, std::size_t size) {
  const std::string_view front = text.substr(0, size);
  text.remove_prefix(front.size());
  return front;
}

std::string_view take_variable_name(std::string_view& text) {
  if (!text.empty() && '0' <= text.front() && text.front() <= '9') return {};
  const auto is_other = [](unsigned char c) { return std::isalnum(c) == 0 && c != '_'; };
  return take_front(text, static_cast<std::size_t>(
                              std::find_if(text.begin(), text.end(), is_other) - text.begin()));
}

// What is between the brace at the front and its partner.
Result<std::string_view> take_braced(std::string_view& text) {
  int open = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    open += int{text[i] == '{'} - int{text[i] == '}'};
    if (open == 0) return take_front(text, i + 1).substr(1, i - 1);
  }
  return refuse("'${' is not closed; expected '}', or '$$' for a dollar sign");
}

// What a backslash and this character mean between quotes.
std::string escaped_in_value(char c, char quote) {
  if (c == quote) return {c};
  if (quote == '\'') return {'\\', c};
  if (c == '$') return "$$";
  const std::size_t known = std::string_view("nrt\\").find(c);
  return known == std::string_view::npos ? std::string{'\\', c} : std::string{"\n\r\t\\"[known]};
}

}  // namespace

std::optional<std::string> ComposeVariables::find(const std::string& name) const {
  if (values_.contains(name)) return values_.at(name);
  return earlier_.contains(name) ? std::optional(earlier_.at(name)) : std::nullopt;
}

Result<std::string> ComposeVariables::substitute(std::string_view term, int depth) {
  const std::string whole(term);
  const std::string name(take_variable_name(term));
  const std::optional<std::string> value = find(name);
  const std::string_view sign = take_front(term, term.starts_with(':') ? 2 : 1);
  if (name.empty() || (!sign.empty() && sign.find_first_of("-+?") == std::string_view::npos)) {
    return refuse("invalid variable " + quote_input("${" + whole + "}") +
                  "; expected ${NAME} or ${NAME:-default}");
  }
  const bool is_set = value && !(sign.starts_with(':') && value->empty());
  if (sign.ends_with('+')) return expand(is_set ? term : "", depth + 1);
  if (is_set) return value.value_or("");
  if (sign.ends_with('-')) return expand(term, depth + 1);
  if (sign.ends_with('?')) {
    return refuse("the variable " + name + " is required" +
                  (term.empty() ? "" : " (" + std::string(term) + ")") +
                  "; expected it in the environment or in .env");
  }
  notes_.lines.emplace_back(line_, "the variable " + name + " is not set, and counts as empty");
  return "";
}

Result<std::string> ComposeVariables::expand(std::string_view text, int depth) {
  if (depth > kSubstitutionDepthMax)
    return refuse("variables are nested too deeply; expected at most 16 levels");
  std::string made;
  for (;;) {
    made += take_front(text, text.find('$'));
    if (take_front(text, 1).empty()) return made;
    const bool braced = text.starts_with('{');
    const auto term = braced ? take_braced(text) : take_variable_name(text);
    TRY(term);
    if (term->empty() && !braced) {
      if (text.starts_with('$')) text.remove_prefix(1);
      made += '$';
      continue;
    }
    const auto value = substitute(*term, depth);
    TRY(value);
    inserted_bytes_ += value->size();
    if (inserted_bytes_ > kInsertedBytesMax)
      return refuse("the variables are too large; expected at most 16 MB");
    made += *value;
  }
}

Result<void> ComposeVariables::interpolate(YamlNode& node, const Sources& sources) {
  for (YamlNode& item : node.items) TRY(interpolate(item, sources));
  for (YamlEntry& entry : node.entries) TRY(interpolate(entry.value, sources));
  line_ = node.place.line;
  auto text = expand(node.text, 0);
  if (!text) return refuse(sources.describe(node.place) + ": " + text.error().message);
  node.text = *std::move(text);
  return {};
}

Result<std::string> ComposeVariables::take_value(std::string_view& text) {
  const bool spaced = !take_front(text, text.find_first_not_of(" \t")).empty();
  if (!text.starts_with('"') && !text.starts_with('\'')) {
    std::string_view value = take_front(text, text.find_first_of("\r\n"));
    value = value.substr(0, spaced && value.starts_with('#') ? 0 : value.find(" #"));
    return expand(value.substr(0, value.find_last_not_of(" \t") + 1), 0);
  }
  const char quote = take_front(text, 1).front();
  std::string value;
  while (!text.empty()) {
    const char c = take_front(text, 1).front();
    if (c == quote) return quote == '"' ? expand(value, 0) : value;
    value += c == '\\' && !text.empty() ? escaped_in_value(take_front(text, 1).front(), quote)
                                        : std::string{c};
  }
  return refuse("the value ends within quotes; expected a closing quote");
}

Result<ComposeVariables::Values> ComposeVariables::parse(std::string_view text,
                                                         const std::string& path) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  const std::string_view whole = text;
  earlier_.clear();
  for (;;) {
    take_front(text, text.find_first_not_of(" \t\r\n"));
    if (text.empty()) return std::exchange(earlier_, {});
    if (text.starts_with('#')) {
      take_front(text, text.find_first_of("\r\n"));
      continue;
    }
    const auto refusal =
        [&, before = whole.substr(0, whole.size() - text.size())](const std::string& why) {
          return refuse(path + ":" +
                        std::to_string(std::count(before.begin(), before.end(), '\n') + 1) + ": " +
                        why);
        };
    if (text.starts_with("export ")) take_front(text, text.find_first_not_of(' ', 6));
    const std::string name(take_front(text, text.find_first_of("=: \t\r\n")));
    take_front(text, text.find_first_not_of(" \t"));
    const std::string_view sign = take_front(text, 1);
    if (sign == "=" || sign == ":") {
      const auto value = take_value(text);
      if (!value) return refusal(value.error().message);
      earlier_[name] = *value;
    } else if (sign.find_first_not_of("\r\n") != std::string_view::npos) {
      return refusal("the name has a blank; expected NAME=value");
    } else if (const auto value = find(name)) {
      earlier_[name] = *value;
    }
  }
}

}  // namespace meseta::convert
