#include "model/traces/trace_json.hpp"

#include <simdjson.h>

#include <algorithm>

#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

namespace ondemand = simdjson::ondemand;

constexpr int kJsonDepthMax = 32;
constexpr std::size_t kRecordBytesMax = std::size_t{64} << 20U;

const JsonPart& null_part() {
  static const JsonPart kNull;
  return kNull;
}

simdjson::error_code read_part(ondemand::value value, int depth, JsonPart& part);

simdjson::error_code read_members(ondemand::value value, int depth, JsonPart& part) {
  part.kind = JsonPart::Kind::Object;
  ondemand::object object;
  if (const auto error = value.get_object().get(object)) return error;
  for (auto member : object) {
    JsonPart& item = part.items.emplace_back();
    ondemand::value inner;
    if (const auto error = member.unescaped_key().get(item.key)) return error;
    if (const auto error = member.value().get(inner)) return error;
    if (const auto error = read_part(inner, depth + 1, item)) return error;
  }
  return simdjson::SUCCESS;
}

simdjson::error_code read_items(ondemand::value value, int depth, JsonPart& part) {
  part.kind = JsonPart::Kind::Array;
  ondemand::array array;
  if (const auto error = value.get_array().get(array)) return error;
  for (auto item : array) {
    ondemand::value inner;
    if (const auto error = item.get(inner)) return error;
    if (const auto error = read_part(inner, depth + 1, part.items.emplace_back())) return error;
  }
  return simdjson::SUCCESS;
}

// Converts a simdjson value into a JsonPart. Numbers are kept as text, so that they can be parsed
// exactly, and only if they are used.
simdjson::error_code read_part(ondemand::value value, int depth, JsonPart& part) {
  if (depth > kJsonDepthMax) return simdjson::DEPTH_ERROR;
  const std::string_view token = trimmed(value.raw_json_token());
  if (token.starts_with('{')) return read_members(value, depth, part);
  if (token.starts_with('[')) return read_items(value, depth, part);
  if (token.find_first_of(",:]}") == 0) return simdjson::TAPE_ERROR;
  // Python writes NaN for a missing value.
  if (token == "null" || token == "NaN") return simdjson::SUCCESS;
  part.kind = JsonPart::Kind::Scalar;
  part.text = token;
  return token.starts_with('"') ? value.get_string().get(part.text) : simdjson::SUCCESS;
}

// Removes leading whitespace from `rest`. If the next character is `c`, removes it too and returns
// true.
bool take_mark(std::string_view& rest, char c) {
  while (!rest.empty() && is_blank(rest.front())) rest.remove_prefix(1);
  if (!rest.starts_with(c)) return false;
  rest.remove_prefix(1);
  return true;
}

// Returns the length of the JSON value at the start of `text`, or nullopt if the value is not
// closed.
std::optional<std::size_t> value_length(std::string_view text) {
  if (text.find_first_of("{[\"") != 0) {
    return std::min(text.find_first_of(",]} \t\r\n"), text.size());
  }
  std::size_t depth = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '"') {
      for (++at; at < text.size() && text[at] != '"'; ++at) at += text[at] == '\\' ? 1U : 0U;
      if (at >= text.size()) break;
    }
    if (c == '{' || c == '[') ++depth;
    if (c == '}' || c == ']') --depth;
    if (depth == 0) return at + 1;
  }
  return std::nullopt;
}

std::string found_text(std::string_view rest) {
  return rest.empty() ? "nothing" : quote_input(rest.substr(0, rest.find_first_of("\r\n")));
}

}  // namespace

struct TraceJson::Parser {
  ondemand::parser parser;
  std::string padded;
  JsonPart root;
};

const JsonPart& JsonPart::operator[](std::string_view name) const {
  for (const JsonPart& item : items) {
    if (item.key == name) return item;
  }
  return null_part();
}

TraceJson::TraceJson(std::string_view bytes, std::string_view file)
    : bytes_(bytes), file_(file), record_(bytes), parser_(std::make_unique<Parser>()) {}

TraceJson::~TraceJson() = default;

void TraceJson::each_record(const std::function<void(const JsonPart&)>& visit) {
  const auto visit_text = [&](const std::string&, std::string_view text) {
    const JsonPart& parsed = record(text);
    if (!error_) visit(parsed);
  };
  std::string_view rest = trimmed(bytes_);
  if (rest.starts_with('[')) return each_in(rest, '[', "the file", visit_text);
  for (; !rest.empty() && !error_; rest = trimmed(rest)) visit_text({}, take_value(rest));
}

void TraceJson::each_in(std::string_view text, char opening, std::string_view name,
                        const Visit& visit) {
  const bool object = opening == '{';
  const char closing = object ? '}' : ']';
  const auto expect = [&](const std::string& what) {
    refuse_at(text, "invalid JSON: found " + found_text(text) + "; expected " + what);
  };
  if (!take_mark(text, opening)) {
    return refuse_at(text, std::string(name) + " begins with " + found_text(text) +
                               "; expected a JSON " + (object ? "object" : "array"));
  }
  for (bool first = true; !error_ && !take_mark(text, closing); first = false) {
    if (!first && !take_mark(text, ',')) return expect(std::string("',' or '") + closing + "'");
    text = trimmed(text);
    std::string key;
    if (object) {
      if (!text.starts_with('"')) return expect("a name in double quotes");
      key = parse(take_value(text)).text;
      if (!take_mark(text, ':')) return expect("':'");
    }
    const std::string_view value = take_value(text);
    if (!error_) visit(key, value);
  }
  text = trimmed(text);
  if (!text.empty()) expect("the end of the file");
}

std::string_view TraceJson::take_value(std::string_view& rest) {
  rest = trimmed(rest);
  const auto length = value_length(rest);
  if (!length) {
    refuse_at(rest, "invalid JSON: this value is not closed; expected a complete file");
  } else if (*length == 0) {
    refuse_at(rest, "invalid JSON: found " + found_text(rest) + "; expected a value");
  }
  const std::string_view value = rest.substr(0, length.value_or(0));
  rest.remove_prefix(value.size());
  return value;
}

const JsonPart& TraceJson::parse(std::string_view text) {
  if (text.size() > kRecordBytesMax)
    refuse_at(text, "the record is too large; expected at most 64 MiB");
  if (error_) return null_part();
  // Wrap the text in an array, because simdjson handles a document that is a single string
  // differently.
  std::string& padded = parser_->padded;
  padded.assign("[").append(text).append("]").append(simdjson::SIMDJSON_PADDING, ' ');
  JsonPart& root = parser_->root;
  root.items.clear();
  ondemand::document document;
  ondemand::value value;
  auto error = parser_->parser.iterate(padded.data(), text.size() + 2, padded.size()).get(document);
  if (error == simdjson::SUCCESS) error = document.get_value().get(value);
  if (error == simdjson::SUCCESS) error = read_items(value, 0, root);
  if (error == simdjson::SUCCESS && root.items.size() == 1) return root.items.front();
  refuse_at(text, error == simdjson::DEPTH_ERROR
                      ? "the record is nested too deeply; expected at most 32 levels"
                  : error == simdjson::UTF8_ERROR
                      ? "the record has bytes that are not UTF-8; expected UTF-8 or UTF-16"
                      : "invalid JSON in the record that begins here; expected matching commas, "
                        "colons, quotes and brackets");
  return null_part();
}

const JsonPart& TraceJson::record(std::string_view text) {
  record_ = text;
  if (!text.starts_with('{'))
    refuse_record("found " + found_text(text) + "; expected a JSON object");
  return parse(text);
}

std::string_view TraceJson::text(const JsonPart& object, std::string_view key) {
  const JsonPart& member = object[key];
  if (member.text.empty()) refuse_member(object, key, "a text");
  return member.text;
}

std::int64_t TraceJson::integer(const JsonPart& object, std::string_view key, std::int64_t min,
                                std::int64_t max) {
  const std::string_view written = object[key].text;
  std::optional<std::int64_t> value;
  if (const auto digits = read_number(written)) {
    if (*digits <= INT64_MAX) value = static_cast<std::int64_t>(*digits);
  } else if (const auto decimal = read_trace_number(written); decimal && decimal->billionths == 0) {
    value = decimal->whole;
  }
  if (value && min <= *value && *value <= max) return *value;
  refuse_member(object, key,
                "an integer from " + std::to_string(min) + " to " + std::to_string(max));
  return min;
}

TraceNumber TraceJson::number(const JsonPart& object, std::string_view key, std::int64_t min,
                              std::int64_t max) {
  const auto value = read_trace_number(object[key].text);
  if (value && min <= value->whole && value->whole <= max &&
      (value->whole != min || value->billionths >= 0) &&
      (value->whole != max || value->billionths <= 0)) {
    return *value;
  }
  refuse_member(object, key, "a number from " + std::to_string(min) + " to " + std::to_string(max));
  return {};
}

const std::vector<JsonPart>& TraceJson::list(const JsonPart& object, std::string_view key) {
  const JsonPart& member = object[key];
  if (member.kind == JsonPart::Kind::Array) return member.items;
  if (member.given()) refuse_member(object, key, "an array");
  return null_part().items;
}

void TraceJson::refuse_member(const JsonPart& object, std::string_view key,
                              const std::string& expected) {
  const JsonPart& member = object[key];
  const std::string is = member.kind == JsonPart::Kind::Scalar  ? quote_input(member.text)
                         : member.kind == JsonPart::Kind::Array ? "an array"
                         : member.given()                       ? "an object"
                                                                : "missing";
  refuse_record(std::string(key) + " is " + is + "; expected " + expected);
}

void TraceJson::refuse_at(std::string_view place, const std::string& message) {
  if (error_) return;
  const std::string_view before =
      bytes_.substr(0, static_cast<std::size_t>(place.data() - bytes_.data()));
  const auto row = std::count(before.begin(), before.end(), '\n') + 1;
  const std::size_t column = before.size() - (before.rfind('\n') + 1) + 1;
  error_ = refuse(file_ + ":" + std::to_string(row) + ":" + std::to_string(column) + ": " + message)
               .error();
}

}  // namespace meseta
