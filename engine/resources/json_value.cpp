#include "engine/resources/json_value.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <set>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/base/utf8.hpp"
#include "engine/resources/json_fault.hpp"
#include "engine/resources/json_string.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

using Utf16 = boost::locale::utf::utf_traits<char16_t>;

// Returns true if `text` has the form of a JSON number:
//     -? (0 | [1-9][0-9]*) (. [0-9]+)? ([eE] [+-]? [0-9]+)?
bool is_json_number(std::string_view text) {
  const auto digits = [&] {
    const std::size_t size = std::min(text.find_first_not_of("0123456789"), text.size());
    text.remove_prefix(size);
    return size;
  };
  if (text.starts_with('-')) text.remove_prefix(1);
  const bool zero = text.starts_with('0');
  const std::size_t whole = digits();
  if (whole == 0 || (zero && whole > 1)) return false;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    if (digits() == 0) return false;
  }
  if (text.starts_with('e') || text.starts_with('E')) {
    text.remove_prefix(1);
    if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
    if (digits() == 0) return false;
  }
  return text.empty();
}

class Reader {
 public:
  explicit Reader(std::string_view text) : cursor_(text), size_(text.size()) {}

  [[nodiscard]] const JsonFault& error() const { return error_; }

  Result<JsonValue> read_all() {
    if (size_ > kJsonSizeMax) {
      return fail(JsonFault::Kind::Limit, 1,
                  "the JSON text is too long (" + std::to_string(size_) + " bytes); at most " +
                      std::to_string(kJsonSizeMax));
    }
    auto value = read(1);
    if (!value) return value;
    cursor_.skip_blanks();
    if (!cursor_.at_end()) return fail_here("unexpected text after the JSON value");
    return value;
  }

 private:
  std::unexpected<Refusal> fail(JsonFault::Kind kind, std::size_t column, std::string what) {
    error_ = {kind, column, std::move(what)};
    return TextCursor::refuse_at(column, error_.what);
  }
  std::unexpected<Refusal> fail_here(std::string what) {
    return fail(JsonFault::Kind::Syntax, cursor_.column(), std::move(what));
  }

  Result<JsonValue> read(std::size_t depth) {
    cursor_.skip_blanks();
    JsonValue value;
    value.column = cursor_.column();
    if (depth > kJsonDepthMax) {
      return fail(
          JsonFault::Kind::Limit, cursor_.column(),
          "JSON is nested too deeply; at most " + std::to_string(kJsonDepthMax) + " levels");
    }
    switch (cursor_.peek()) {
      case '[':
        return read_array(std::move(value), depth);
      case '{':
        return read_object(std::move(value), depth);
      case '"': {
        auto text = read_string();
        TRY(text);
        value.kind = JsonValue::Kind::String;
        value.text = *std::move(text);
        return value;
      }
      default:
        return read_word(std::move(value));
    }
  }

  Result<JsonValue> read_word(JsonValue value) {
    const std::string_view word = cursor_.take_until(",:]}[{\" \t\r\n");
    value.text = word;
    if (word == "null") {
      value.kind = JsonValue::Kind::Null;
    } else if (word == "true" || word == "false") {
      value.kind = JsonValue::Kind::Bool;
    } else if (is_json_number(word)) {
      value.kind = JsonValue::Kind::Number;
    } else {
      return word.empty() ? fail(JsonFault::Kind::Syntax, value.column, "expected a JSON value")
                          : fail(JsonFault::Kind::InvalidValue, value.column,
                                 quote_input(word) + " is not a JSON value");
    }
    return value;
  }

  Result<JsonValue> read_array(JsonValue value, std::size_t depth) {
    value.kind = JsonValue::Kind::Array;
    cursor_.take('[');
    if (cursor_.take(']')) return value;
    for (;;) {
      auto item = read(depth + 1);
      if (!item) return item;
      value.items.push_back(*std::move(item));
      const auto more = consume_comma(']');
      TRY(more);
      if (!*more) break;
    }
    if (!cursor_.take(']')) return fail_here("expected ',' or ']' after an item");
    return value;
  }

  Result<JsonValue> read_object(JsonValue value, std::size_t depth) {
    value.kind = JsonValue::Kind::Object;
    std::set<std::string> keys;
    cursor_.take('{');
    if (cursor_.take('}')) return value;
    for (;;) {
      cursor_.skip_blanks();
      const std::size_t column = cursor_.column();
      auto key = read_string();
      TRY(key);
      if (!keys.insert(*key).second) {
        return fail(
            JsonFault::Kind::RepeatedField, column,
            "field " + quote_input(*key) + " is listed twice; expected each field only once");
      }
      if (!cursor_.take(':')) return fail_here("expected ':' after a field's name");
      auto field = read(depth + 1);
      if (!field) return field;
      value.keys.push_back(*std::move(key));
      value.items.push_back(*std::move(field));
      const auto more = consume_comma('}');
      TRY(more);
      if (!*more) break;
    }
    if (!cursor_.take('}')) return fail_here("expected ',' or '}' after a field");
    return value;
  }

  // Consumes a comma if one follows, and returns whether it did. A trailing comma directly before
  // the closing bracket `end` is an error in JSON, although many other languages allow it.
  Result<bool> consume_comma(char end) {
    cursor_.skip_blanks();
    const std::size_t comma = cursor_.column();
    if (!cursor_.take(',')) return false;
    cursor_.skip_blanks();
    if (cursor_.peek() != end) return true;
    return fail(
        JsonFault::Kind::Syntax, comma,
        std::string("unexpected ',' before '") + end + "'; expected no comma after the last item");
  }

  Result<std::string> read_string() {
    if (!cursor_.take('"')) return fail_here("expected a string in double quotes");
    std::string text;
    for (;;) {
      if (cursor_.at_end()) return fail_here("unterminated string; expected '\"'");
      const char c = cursor_.peek();
      if (static_cast<unsigned char>(c) < 0x20) {
        return fail_here("unescaped control character in a string; expected an escape such as \\n");
      }
      cursor_.step();
      if (c == '"') return text;
      if (c != '\\') {
        text += c;
      } else
        TRY(read_escape(text));
    }
  }

  Result<void> read_escape(std::string& text) {
    constexpr std::string_view kNames = "\"\\/bfnrt";
    constexpr std::string_view kBytes = "\"\\/\b\f\n\r\t";
    const std::size_t known =
        cursor_.at_end() ? std::string_view::npos : kNames.find(cursor_.peek());
    if (known != std::string_view::npos) {
      cursor_.step();
      text += kBytes[known];
      return {};
    }
    const auto unit = read_code_unit();
    TRY(unit);
    std::uint32_t point = *unit;
    if (Utf16::is_first_surrogate(*unit)) {
      const bool second = cursor_.peek() == '\\';
      if (second) cursor_.step();
      const auto low = second
                           ? read_code_unit()
                           : fail_here("unpaired surrogate in a string; expected two \\u escapes");
      TRY(low);
      if (!Utf16::is_second_surrogate(*low))
        return fail_here("unpaired surrogate in a string; expected two \\u escapes");
      point = Utf16::combine_surrogate(*unit, *low);
    } else if (Utf16::is_second_surrogate(*unit)) {
      return fail_here("unpaired surrogate in a string; expected two \\u escapes");
    }
    Utf8::encode(point, std::back_inserter(text));
    return {};
  }

  // Reads the `uXXXX` of a Unicode escape, after the backslash, and returns the UTF-16 code unit.
  Result<std::uint16_t> read_code_unit() {
    if (cursor_.peek() != 'u')
      return fail_here("unknown escape sequence; expected an escape such as \\n");
    cursor_.step();
    std::uint16_t unit = 0;
    for (int i = 0; i < 4; ++i) {
      const char c = cursor_.peek();
      std::uint16_t digit = 0;
      if (std::from_chars(&c, &c + 1, digit, 16).ec != std::errc{}) {
        return fail_here("expected four hexadecimal digits after \\u");
      }
      unit = static_cast<std::uint16_t>(unit * 16 + digit);
      cursor_.step();
    }
    return unit;
  }

  TextCursor cursor_;
  std::size_t size_;
  JsonFault error_;
};

}  // namespace

const JsonValue* JsonValue::find(std::string_view key) const {
  const auto found = std::find(keys.begin(), keys.end(), key);
  return found == keys.end() ? nullptr : &items[static_cast<std::size_t>(found - keys.begin())];
}

Result<JsonValue> parse_json(std::string_view text) { return Reader(text).read_all(); }

std::optional<JsonFault> find_json_fault(std::string_view text) {
  Reader reader(text);
  return reader.read_all() ? std::nullopt : std::optional(reader.error());
}

std::string json_quoted(std::string_view text) {
  std::string json;
  append_json_quoted(json, text);
  return json;
}

void append_json_quoted(std::string& json, std::string_view text) {
  append_json_string<JsonEscapes::Lossless>(json, text);
}

}  // namespace meseta
