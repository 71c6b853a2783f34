#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "api/json/json.hpp"
#include "api/json/json_type.hpp"
#include "engine/resources/json_string.hpp"
#include "engine/resources/json_value.hpp"
#include "text/base64.hpp"

namespace meseta::api {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

class Writer {
 public:
  // `standard`: the text is standard JSON, see to_standard_json().
  Writer(std::string& out, bool standard) : out_(out), standard_(standard) {}

  void write(const Message& message, const JsonType& type) {
    const Reflection& reflection = type.reflection();
    out_ += '{';
    bool first = true;
    for (const JsonType::Field& field : type.fields()) {
      if (!is_written(message, reflection, field)) continue;
      if (!first) out_ += ',';
      first = false;
      out_ += field.key;
      write_field(message, reflection, field);
    }
    out_ += '}';
  }

 private:
  static bool is_written(const Message& message, const Reflection& reflection,
                         const JsonType::Field& field) {
    if (field.descriptor->is_repeated()) return reflection.FieldSize(message, field.descriptor) > 0;
    return field.is_always_written || reflection.HasField(message, field.descriptor);
  }

  void write_field(const Message& message, const Reflection& reflection,
                   const JsonType::Field& field) {
    if (!field.descriptor->is_repeated()) return write_value(message, reflection, field, -1);
    const int count = reflection.FieldSize(message, field.descriptor);
    if (field.is_map) {
      out_ += '{';
      for (int i = 0; i < count; ++i) {
        if (i > 0) out_ += ',';
        const Message& entry = reflection.GetRepeatedMessage(message, field.descriptor, i);
        write_entry(entry, field.type_of(entry));
      }
      out_ += '}';
      return;
    }
    out_ += '[';
    for (int i = 0; i < count; ++i) {
      if (i > 0) out_ += ',';
      write_value(message, reflection, field, i);
    }
    out_ += ']';
  }

  void write_entry(const Message& entry, const JsonType& type) {
    write_value(entry, type.reflection(), type.fields().front(), -1);
    out_ += ':';
    write_value(entry, type.reflection(), type.fields().back(), -1);
  }

  // The value of the field, or the value at `index` if the field is a list.
  void write_value(const Message& message, const Reflection& reflection,
                   const JsonType::Field& known, int index) {
    const FieldDescriptor& field = *known.descriptor;
    const auto get = [&](auto one, auto nth) -> decltype(auto) {
      return index < 0 ? (reflection.*one)(message, &field)
                       : (reflection.*nth)(message, &field, index);
    };
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_INT32:
        return write_number(get(&Reflection::GetInt32, &Reflection::GetRepeatedInt32));
      case FieldDescriptor::CPPTYPE_INT64:
        return write_number(get(&Reflection::GetInt64, &Reflection::GetRepeatedInt64));
      case FieldDescriptor::CPPTYPE_UINT32:
        return write_number(get(&Reflection::GetUInt32, &Reflection::GetRepeatedUInt32));
      case FieldDescriptor::CPPTYPE_UINT64:
        return write_number(get(&Reflection::GetUInt64, &Reflection::GetRepeatedUInt64));
      case FieldDescriptor::CPPTYPE_DOUBLE:
        return write_double(get(&Reflection::GetDouble, &Reflection::GetRepeatedDouble));
      case FieldDescriptor::CPPTYPE_FLOAT:
        return write_double(double{get(&Reflection::GetFloat, &Reflection::GetRepeatedFloat)});
      case FieldDescriptor::CPPTYPE_BOOL:
        out_ += get(&Reflection::GetBool, &Reflection::GetRepeatedBool) ? "true" : "false";
        return;
      case FieldDescriptor::CPPTYPE_ENUM:
        return write_plain(get(&Reflection::GetEnum, &Reflection::GetRepeatedEnum)->name());
      case FieldDescriptor::CPPTYPE_STRING:
        return write_text(
            field, index < 0
                       ? reflection.GetStringReference(message, &field, &scratch_)
                       : reflection.GetRepeatedStringReference(message, &field, index, &scratch_));
      case FieldDescriptor::CPPTYPE_MESSAGE: {
        const Message& part = index < 0 ? reflection.GetMessage(message, &field)
                                        : reflection.GetRepeatedMessage(message, &field, index);
        return write(part, known.type_of(part));
      }
    }
  }

  template <class Number>
  void write_number(Number number) {
    std::array<char, 32> text{};
    const auto end = std::to_chars(text.data(), text.data() + text.size(), number).ptr;
    out_.append(text.data(), end);
  }

  // The shortest number that reads back as the same. NaN and infinity are not JSON. In the API they
  // are written as Mesos does.
  void write_double(double number) {
    if (std::isfinite(number)) return write_number(number);
    const char* const name = std::isnan(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity";
    out_ += standard_ ? json_quoted(name) : name;
  }

  void write_text(const FieldDescriptor& field, const std::string& text) {
    if (field.type() == FieldDescriptor::TYPE_BYTES) return write_plain(to_base64(text));
    append_json_quoted(out_, text);
  }

  void write_plain(std::string_view text) {
    out_ += '"';
    out_ += text;
    out_ += '"';
  }

  std::string& out_;
  bool standard_;
  std::string scratch_;
};

std::string json_of(const Message& message, bool standard) {
  constexpr std::size_t kUsualBytes = 300;  // Of a status update.
  std::string text;
  text.reserve(kUsualBytes);
  Writer(text, standard).write(message, JsonType::of(message));
  return text;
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
