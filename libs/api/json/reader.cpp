#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <simdjson.h>

#include <charconv>
#include <cmath>
#include <limits>
#include <optional>
#include <type_traits>

#include "api/json/json.hpp"
#include "api/json/json_type.hpp"
#include "api/json/usual_json.hpp"
#include "engine/base/check.hpp"
#include "engine/base/utf8.hpp"
#include "engine/resources/json_fault.hpp"
#include "engine/resources/json_value.hpp"
#include "text/base64.hpp"

namespace meseta::api {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;
using simdjson::dom::element;
using simdjson::dom::element_type;

template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

template <class Integer>
std::optional<Integer> integer_of(const element& value) {
  switch (value.type()) {
    case element_type::INT64: {
      const std::int64_t number = value.get_int64().value_unsafe();
      if (!std::in_range<Integer>(number)) return std::nullopt;
      return static_cast<Integer>(number);
    }
    case element_type::UINT64: {
      const std::uint64_t number = value.get_uint64().value_unsafe();
      if (!std::in_range<Integer>(number)) return std::nullopt;
      return static_cast<Integer>(number);
    }
    case element_type::DOUBLE: {  // Some clients write 5.0 for 5.
      const double number = value.get_double().value_unsafe();
      // 2^53. A double represents all integers up to this value exactly.
      constexpr double kExact = 9007199254740992;
      if (number != std::floor(number) || std::abs(number) > kExact) return std::nullopt;
      const auto whole = static_cast<std::int64_t>(number);
      if (!std::in_range<Integer>(whole)) return std::nullopt;
      return static_cast<Integer>(whole);
    }
    case element_type::STRING:
      return number_in<Integer>(value.get_string().value_unsafe());
    default:
      return std::nullopt;
  }
}

std::optional<double> double_of(const element& value) {
  double number = 0;
  if (value.get(number) == simdjson::SUCCESS) return number;
  if (!value.is_string()) return std::nullopt;
  const std::string_view text = value.get_string().value_unsafe();
  if (text == "Infinity") return std::numeric_limits<double>::infinity();
  if (text == "-Infinity") return -std::numeric_limits<double>::infinity();
  return number_in<double>(text);
}

std::optional<bool> bool_of(const element& value) {
  if (value.is_bool()) return value.get_bool().value_unsafe();
  if (!value.is_string()) return std::nullopt;
  const std::string_view text = value.get_string().value_unsafe();
  if (text == "true") return true;
  if (text == "false") return false;
  return std::nullopt;
}

std::optional<std::string> text_of(const element& value, bool base64) {
  if (!value.is_string()) return std::nullopt;
  const std::string_view text = value.get_string().value_unsafe();
  if (!base64) return std::string(text);
  return from_base64(text);
}

// Returns true if a JSON text or a field path may refer to a field of the type Secret. Error
// messages must not quote the values in that case, because errors are logged.
bool may_have_secret(std::string_view text) {
  return text.find("secret") != text.npos ||
         (text.find("config") != text.npos &&
          (text.find("docker") != text.npos || text.find("data") != text.npos));
}

// Returns the beginning of `value` as text, for an error message.
std::string excerpt(const element& value) {
  constexpr std::size_t kSizeMax = 64;
  std::string text = simdjson::minify(value);
  if (text.size() <= kSizeMax) return text;
  return std::string(whole_characters(text, kSizeMax)) + "...";
}

// Returns a description of the syntax error in `text`, with its position if possible. simdjson does
// not report positions, so we ask the project's own JSON parser. That parser has size and depth
// limits that the API does not have, so if it hits one, we return simdjson's `message`.
std::string syntax_error(std::string_view text, const char* message) {
  const auto error = find_json_fault(text);
  if (!error || error->kind == JsonFault::Kind::Limit) return message;
  return error->prefix() + (may_have_secret(text) ? message : error->what);
}

std::string names_of(const google::protobuf::EnumDescriptor& type) {
  std::string names;
  for (int i = 0; i < type.value_count(); ++i) {
    const bool last = i + 1 == type.value_count();
    names += (i == 0 ? "" : last ? " or " : ", ") + std::string(type.value(i)->name());
  }
  return names;
}

// Fills a protobuf message from JSON through reflection. The private functions return false if a
// value does not match its field. Only then is the field's path built for the error, from the
// innermost part outwards.
class Reader {
 public:
  Result<void> read_document(const element& value, Message& message) {
    if (read(value, message, JsonType::of(message))) return {};
    if (!may_have_secret(path_) && !may_have_secret(found_)) mismatch_ += ", not " + found_;
    return refuse(path_.empty() ? mismatch_ : path_.substr(1) + ": " + mismatch_);
  }

 private:
  // The field of a message into which a value is read.
  struct Target {
    Message& message;
    const Reflection& reflection;
    const JsonType::Field& field;
  };

  bool mismatch(std::string_view expected, const element& value) {
    mismatch_ = "expected " + std::string(expected);
    found_ = excerpt(value);
    return false;
  }

  bool mismatch_in(const std::string& part) {
    path_.insert(0, part);
    return false;
  }

  bool read(const element& value, Message& message, const JsonType& type) {
    simdjson::dom::object object;
    if (value.get(object) != simdjson::SUCCESS) return mismatch("an object", value);
    for (const auto& [name, item] : object) {
      const JsonType::Field* const field = type.find(name);
      if (field == nullptr || item.is_null()) continue;
      if (!read_field(item, {message, type.reflection(), *field})) {
        return mismatch_in("." + std::string(name));
      }
    }
    return true;
  }

  bool read_field(const element& value, const Target& to) {
    if (to.field.is_map) return read_map(value, to);
    simdjson::dom::array list;
    if (value.get(list) != simdjson::SUCCESS) return read_value(value, to);
    if (!to.field.is_repeated) return mismatch("one value", value);
    std::size_t index = 0;
    for (const element item : list) {
      if (!read_value(item, to)) return mismatch_in("[" + std::to_string(index) + "]");
      ++index;
    }
    return true;
  }

  bool read_map(const element& value, const Target& to) {
    simdjson::dom::object object;
    if (value.get(object) != simdjson::SUCCESS) return mismatch("an object", value);
    for (const auto& [key, item] : object) {
      if (item.is_null()) continue;
      Message& entry = *to.reflection.AddMessage(&to.message, to.field.descriptor);
      const JsonType& type = to.field.type();
      type.reflection().SetString(&entry, type.fields().front().descriptor, std::string(key));
      if (!read_value(item, {entry, type.reflection(), type.fields().back()})) {
        return mismatch_in("[\"" + std::string(key) + "\"]");
      }
    }
    return true;
  }

  template <class Value, class Set, class Add>
  static void put(const Target& to, Value value, Set set, Add add) {
    if (to.field.is_repeated) {
      (to.reflection.*add)(&to.message, to.field.descriptor, std::move(value));
    } else {
      (to.reflection.*set)(&to.message, to.field.descriptor, std::move(value));
    }
  }

  // Sets the field to `value`, or appends `value` if the field is repeated.
  bool read_value(const element& value, const Target& to) {
    const FieldDescriptor& field = *to.field.descriptor;
    const auto take = [&](auto read, auto set, auto add, std::string_view expected) {
      if (!read) return mismatch(expected, value);
      put(to, *std::move(read), set, add);
      return true;
    };
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_INT32:
        return take(integer_of<std::int32_t>(value), &Reflection::SetInt32, &Reflection::AddInt32,
                    "a 32-bit integer");
      case FieldDescriptor::CPPTYPE_INT64:
        return take(integer_of<std::int64_t>(value), &Reflection::SetInt64, &Reflection::AddInt64,
                    "a 64-bit integer");
      case FieldDescriptor::CPPTYPE_UINT32:
        return take(integer_of<std::uint32_t>(value), &Reflection::SetUInt32,
                    &Reflection::AddUInt32, "an integer from 0 to 2^32-1");
      case FieldDescriptor::CPPTYPE_UINT64:
        return take(integer_of<std::uint64_t>(value), &Reflection::SetUInt64,
                    &Reflection::AddUInt64, "an integer from 0 to 2^64-1");
      case FieldDescriptor::CPPTYPE_DOUBLE:
        return take(double_of(value), &Reflection::SetDouble, &Reflection::AddDouble, "a number");
      case FieldDescriptor::CPPTYPE_FLOAT:
        CHECK(false);  // The API has no float fields.
      case FieldDescriptor::CPPTYPE_BOOL:
        return take(bool_of(value), &Reflection::SetBool, &Reflection::AddBool, "true or false");
      case FieldDescriptor::CPPTYPE_STRING: {
        const bool bytes = field.type() == FieldDescriptor::TYPE_BYTES;
        // Name the exact signature, because newer protobuf releases overload SetString() and
        // AddString().
        using Put = void (Reflection::*)(Message*, const FieldDescriptor*, std::string) const;
        return take(text_of(value, bytes), Put{&Reflection::SetString}, Put{&Reflection::AddString},
                    bytes ? "bytes in base64" : "a string");
      }
      case FieldDescriptor::CPPTYPE_ENUM:
        return read_enum(value, to);
      case FieldDescriptor::CPPTYPE_MESSAGE: {
        Message& part = *(field.is_repeated() ? to.reflection.AddMessage(&to.message, &field)
                                              : to.reflection.MutableMessage(&to.message, &field));
        return read(value, part, to.field.type());
      }
    }
    return true;
  }

  bool read_enum(const element& value, const Target& to) {
    const FieldDescriptor& field = *to.field.descriptor;
    std::string_view name;
    const bool named = value.get(name) == simdjson::SUCCESS;
    const auto* const known = named ? to.field.find_value(name) : nullptr;
    if (known != nullptr) {
      put(to, known->number, &Reflection::SetEnumValue, &Reflection::AddEnumValue);
      return true;
    }
    // A newer client may send a name that this version does not have.
    if (named && !field.is_required()) return true;
    return mismatch(names_of(*field.enum_type()), value);
  }

  std::string path_;
  std::string mismatch_;
  std::string found_;
};

// Returns the paths of the required fields that `message` lacks. For a large message, only the
// first incomplete submessage is reported, because millions of fields can be missing.
std::string missing_fields(const Message& message) {
  // The size in bytes up to which all missing fields are listed.
  constexpr std::size_t kShortMessageMax = 4'096;
  const Reflection& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  if (message.ByteSizeLong() > kShortMessageMax) reflection.ListFields(message, &fields);
  for (const FieldDescriptor* const field : fields) {
    if (field->message_type() == nullptr) continue;
    const bool list = field->is_repeated();
    for (int i = 0; i < (list ? reflection.FieldSize(message, field) : 1); ++i) {
      const Message& part = list ? reflection.GetRepeatedMessage(message, field, i)
                                 : reflection.GetMessage(message, field);
      if (part.IsInitialized()) continue;
      return std::string(field->name()) + (list ? "[" + std::to_string(i) + "]." : ".") +
             missing_fields(part);
    }
  }
  return message.InitializationErrorString();
}

}  // namespace

Result<void> from_partial_json(std::string_view text, Message& message) {
  message.Clear();
  // A parser never releases its memory, so only short texts use the shared, per-thread parser.
  constexpr std::size_t kShortTextMax = 64U << 10U;
  thread_local simdjson::dom::parser shared;
  simdjson::dom::parser own;
  simdjson::dom::parser& parser = text.size() <= kShortTextMax ? shared : own;
  element document;
  if (const auto error = parser.parse(text.data(), text.size()).get(document); error) {
    return refuse("invalid JSON: " + syntax_error(text, simdjson::error_message(error)));
  }
  if (text.size() <= kShortTextMax && read_json_fast(document, message)) return {};
  return Reader().read_document(document, message);
}

Result<void> check_required(const Message& message) {
  if (message.IsInitialized()) return {};
  return refuse(missing_fields(message) + ": missing");
}

Result<void> from_json(std::string_view text, Message& message) {
  const auto done = from_partial_json(text, message);
  return done ? check_required(message) : done;
}

std::vector<std::pair<std::string, double>> numbers_in(std::string_view text) {
  std::vector<std::pair<std::string, double>> numbers;
  simdjson::dom::parser parser;
  simdjson::dom::object object;
  if (parser.parse(text.data(), text.size()).get(object) != simdjson::SUCCESS) return numbers;
  for (const auto [name, value] : object) {
    if (double number = 0; value.get(number) == simdjson::SUCCESS)
      numbers.emplace_back(name, number);
  }
  return numbers;
}

}  // namespace meseta::api
