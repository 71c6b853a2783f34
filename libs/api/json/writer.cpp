#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/message.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>
#include <array>
#include <bit>
#include <boost/container/small_vector.hpp>
#include <charconv>
#include <cmath>
#include <span>
#include <utility>
#include <vector>

#include "api/json/json.hpp"
#include "api/json/json_type.hpp"
#include "engine/base/check.hpp"
#include "engine/resources/json_string.hpp"
#include "engine/resources/json_value.hpp"
#include "text/base64.hpp"

namespace meseta::api {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::internal::WireFormatLite;

// One field value in the protobuf wire format. The input needs no validation, because protobuf
// itself has just serialized it.
struct WireValue {
  std::uint64_t tag = 0;
  std::uint64_t bits = 0;  // The raw bits of a numeric value.
  std::string_view bytes;  // The content of a string or of a nested message.
};

std::uint64_t take_wire_number(std::string_view& wire) {
  std::uint64_t number = 0;
  for (unsigned shift = 0;; shift += 7) {
    const auto byte = static_cast<unsigned char>(wire.front());
    wire.remove_prefix(1);
    number |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte < 0x80) return number;
  }
}

WireFormatLite::WireType wire_type_of(const WireValue& value) {
  return WireFormatLite::GetTagWireType(static_cast<std::uint32_t>(value.tag));
}

void skip_wire_group(std::string_view& wire);

[[gnu::always_inline]] inline WireValue take_wire_value(std::string_view& wire) {
  WireValue value{.tag = take_wire_number(wire), .bits = 0, .bytes = {}};
  switch (wire_type_of(value)) {
    case WireFormatLite::WIRETYPE_VARINT:
      value.bits = take_wire_number(wire);
      break;
    case WireFormatLite::WIRETYPE_LENGTH_DELIMITED: {
      const std::uint64_t size = take_wire_number(wire);
      value.bytes = {wire.data(), size};
      wire.remove_prefix(size);
      break;
    }
    case WireFormatLite::WIRETYPE_FIXED64:
      google::protobuf::io::CodedInputStream::ReadLittleEndian64FromArray(
          reinterpret_cast<const std::uint8_t*>(wire.data()), &value.bits);
      wire.remove_prefix(sizeof(std::uint64_t));
      break;
    // This and the following wire types occur only in unknown fields.
    case WireFormatLite::WIRETYPE_FIXED32:
      wire.remove_prefix(sizeof(std::uint32_t));
      break;
    case WireFormatLite::WIRETYPE_START_GROUP:
      skip_wire_group(wire);
      break;
    case WireFormatLite::WIRETYPE_END_GROUP:
      break;
  }
  return value;
}

void skip_wire_group(std::string_view& wire) {
  while (wire_type_of(take_wire_value(wire)) != WireFormatLite::WIRETYPE_END_GROUP) {
  }
}

WireValue default_wire_value(const FieldDescriptor& field) {
  const auto of = [](auto number) { return WireValue{0, static_cast<std::uint64_t>(number), {}}; };
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_INT32:
      return of(field.default_value_int32());
    case FieldDescriptor::CPPTYPE_INT64:
      return of(field.default_value_int64());
    case FieldDescriptor::CPPTYPE_UINT32:
      return of(field.default_value_uint32());
    case FieldDescriptor::CPPTYPE_UINT64:
      return of(field.default_value_uint64());
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return of(std::bit_cast<std::uint64_t>(field.default_value_double()));
    case FieldDescriptor::CPPTYPE_BOOL:
      return of(field.default_value_bool());
    case FieldDescriptor::CPPTYPE_ENUM:
      return of(field.default_value_enum()->number());
    case FieldDescriptor::CPPTYPE_STRING:
      return {0, 0, field.default_value_string()};
    default:
      return {};
  }
}

// Returns true if `value` is a valid value of `field`. Enum numbers must be checked, because
// protobuf keeps an unknown number from a newer client as an unknown field with the same tag.
bool is_value_of(const JsonType::Field& field, const WireValue& value) {
  return value.tag == field.tag && (field.kind != FieldDescriptor::TYPE_ENUM ||
                                    field.find_value(static_cast<int>(value.bits)) != nullptr);
}

// If the next value in `wire` belongs to `field`, moves it into `value` and returns true. Otherwise
// leaves `wire` unchanged.
bool take_further_value(std::string_view& wire, const JsonType::Field& field, WireValue& value) {
  if (wire.empty()) return false;
  std::string_view rest = wire;
  value = take_wire_value(rest);
  if (!is_value_of(field, value)) return false;
  wire = rest;
  return true;
}

// Buffers short pieces of text before it appends them to a std::string, because each append() would
// be a call into the standard library.
class JsonOutput {
 public:
  JsonOutput& operator+=(char character) {
    if (used_ == buffer_.size()) flush();
    buffer_[used_++] = character;
    return *this;
  }

  JsonOutput& operator+=(std::string_view text) {
    if (text.size() > buffer_.size() - used_) {
      flush() += text;
    } else {
      used_ += text.copy(buffer_.data() + used_, text.size());
    }
    return *this;
  }

  // Appends the buffered bytes to the result string, and returns that string.
  std::string& flush() { return text_.append(buffer_.data(), std::exchange(used_, 0)); }

 private:
  std::string text_;
  std::size_t used_ = 0;
  std::array<char, 2'048> buffer_;
};

bool needs_escapes(std::string_view text) {
  return std::any_of(text.begin(), text.end(),
                     [](unsigned char c) { return c < ' ' || c == '"' || c == '\\'; });
}

// Writes JSON by translating the wire format, which contains only the fields that are set. Querying
// the message for every field of its type would take twice as long.
class Writer {
 public:
  // If `strict` is true, infinity and NaN are written as strings. See to_standard_json().
  Writer(JsonOutput& out, bool strict) : out_(out), strict_(strict) {}

  // Writes one message as a JSON object. This relies on protobuf serializing the known fields in
  // the order of their numbers, followed by the unknown fields.
  void write(std::string_view wire, const JsonType& type) {
    std::span<const JsonType::Field* const> defaults = type.always_written();
    const JsonType::Field* latest = nullptr;
    const auto begin_member = [&](const JsonType::Field& field) {
      if (std::exchange(latest, &field) != nullptr) out_ += ',';
      out_ += field.key;
    };
    const auto write_default = [&] {
      begin_member(*defaults.front());
      write_value(default_wire_value(*latest->descriptor), *latest);
      defaults = defaults.subspan(1);
    };
    out_ += '{';
    while (!wire.empty()) {
      const WireValue value = take_wire_value(wire);
      const JsonType::Field* const field = type.find_tag(value.tag);
      if (field == nullptr || !is_value_of(*field, value)) continue;
      if (latest != nullptr && field <= latest) continue;
      while (!defaults.empty() && defaults.front() < field) write_default();
      if (!defaults.empty() && defaults.front() == field) defaults = defaults.subspan(1);
      begin_member(*field);
      if (!field->is_repeated) {
        write_value(value, *field);
      } else if (field->is_map) {
        write_map(value, wire, *field);
      } else {
        write_list(value, wire, *field);
      }
    }
    while (!defaults.empty()) write_default();
    out_ += '}';
  }

 private:
  // Writes a repeated field whose first element is `value`. The remaining elements are consumed
  // from `wire`.
  void write_list(WireValue value, std::string_view& wire, const JsonType::Field& field) {
    char before = '[';
    do {
      out_ += std::exchange(before, ',');
      write_value(value, field);
    } while (take_further_value(wire, field, value));
    out_ += ']';
  }

  void write_map(WireValue pair, std::string_view& wire, const JsonType::Field& field) {
    const JsonType& type = field.type();
    std::vector<std::pair<WireValue, WireValue>> entries;
    do {
      const WireValue key = take_wire_value(pair.bytes);
      entries.emplace_back(key, take_wire_value(pair.bytes));
    } while (take_further_value(wire, field, pair));
    std::sort(entries.begin(), entries.end(),
              [](const auto& a, const auto& b) { return a.first.bytes < b.first.bytes; });
    char before = '{';
    for (const auto& [key, value] : entries) {
      out_ += std::exchange(before, ',');
      write_value(key, type.fields().front());
      out_ += ':';
      write_value(value, type.fields().back());
    }
    out_ += '}';
  }

  void write_value(const WireValue& value, const JsonType::Field& field) {
    switch (field.kind) {
      case FieldDescriptor::TYPE_INT32:
      case FieldDescriptor::TYPE_INT64:
        return write_number(static_cast<std::int64_t>(value.bits));
      case FieldDescriptor::TYPE_UINT32:
      case FieldDescriptor::TYPE_UINT64:
        return write_number(value.bits);
      case FieldDescriptor::TYPE_DOUBLE:
        return write_double(std::bit_cast<double>(value.bits));
      case FieldDescriptor::TYPE_BOOL:
        out_ += value.bits != 0 ? "true" : "false";
        return;
      case FieldDescriptor::TYPE_ENUM:
        return write_plain(field.find_value(static_cast<int>(value.bits))->name);
      case FieldDescriptor::TYPE_STRING:
        if (needs_escapes(value.bytes)) return append_json_quoted(out_.flush(), value.bytes);
        return write_plain(value.bytes);
      case FieldDescriptor::TYPE_BYTES:
        return write_plain(to_base64(value.bytes));
      case FieldDescriptor::TYPE_MESSAGE:
        return write(value.bytes, field.type());
      default:
        CHECK(false);  // The API has no fields of other types.
    }
  }

  template <class Number>
  void write_number(Number number) {
    std::array<char, 32> text{};
    const auto end = std::to_chars(text.data(), text.data() + text.size(), number).ptr;
    out_ += std::string_view(text.data(), end);
  }

  // Writes the shortest text that parses back to the same number. JSON has no NaN or infinity, so
  // these are written as bare words, as Mesos does, or as strings in standard mode.
  void write_double(double number) {
    if (std::isfinite(number)) return write_number(number);
    const char* const name = std::isnan(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity";
    out_ += strict_ ? json_quoted(name) : name;
  }

  void write_plain(std::string_view text) {
    out_ += '"';
    out_ += text;
    out_ += '"';
  }

  JsonOutput& out_;
  bool strict_;
};

std::string json_of(const Message& message, bool strict) {
  constexpr std::size_t kShortWireMax = 1'024;
  boost::container::small_vector<char, kShortWireMax> wire(message.ByteSizeLong(),
                                                           boost::container::default_init);
  CHECK(std::in_range<int>(wire.size()));
  message.SerializeWithCachedSizesToArray(reinterpret_cast<std::uint8_t*>(wire.data()));
  JsonOutput out;
  if (wire.size() > kShortWireMax) out.flush().reserve(2 * wire.size());
  Writer(out, strict).write({wire.data(), wire.size()}, JsonType::of(message));
  return std::move(out.flush());
}

}  // namespace

std::string to_json(const Message& message) { return json_of(message, false); }

std::string to_standard_json(const Message& message) {
  std::string json = json_of(message, true);
  if (std::all_of(json.begin(), json.end(), [](unsigned char c) { return c < 0x80; })) return json;
  std::string valid;
  append_json_as_utf8(valid, json);
  return valid;
}

}  // namespace meseta::api
