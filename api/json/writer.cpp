#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <boost/locale/utf.hpp>
#include <charconv>
#include <cmath>
#include <utility>

#include "api/json/base64.hpp"
#include "api/json/json.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta::api {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

class Writer {
 public:
  // `standard`: the text is standard JSON, see to_standard_json().
  Writer(std::string& out, bool standard) : out_(out), standard_(standard) {}

  void write(const Message& message) {
    const Reflection& reflection = *message.GetReflection();
    const auto& type = *message.GetDescriptor();
    out_ += '{';
    bool first = true;
    for (int i = 0; i < type.field_count(); ++i) {
      const FieldDescriptor& field = *type.field(i);
      if (!is_written(message, reflection, field)) continue;
      if (!first) out_ += ',';
      first = false;
      out_ += '"';
      out_ += field.name();
      out_ += "\":";
      write_field(message, reflection, field);
    }
    out_ += '}';
  }

 private:
  static bool is_written(const Message& message, const Reflection& reflection,
                         const FieldDescriptor& field) {
    if (field.is_repeated()) return reflection.FieldSize(message, &field) > 0;
    if (reflection.HasField(message, &field)) return true;
    return field.has_default_value() && !field.options().deprecated();
  }

  void write_field(const Message& message, const Reflection& reflection,
                   const FieldDescriptor& field) {
    if (!field.is_repeated()) return write_value(message, reflection, field, -1);
    const int count = reflection.FieldSize(message, &field);
    if (field.is_map()) {
      out_ += '{';
      for (int i = 0; i < count; ++i) {
        if (i > 0) out_ += ',';
        write_entry(reflection.GetRepeatedMessage(message, &field, i));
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

  void write_entry(const Message& entry) {
    const Reflection& reflection = *entry.GetReflection();
    const auto& type = *entry.GetDescriptor();
    out_ += json_quoted(reflection.GetString(entry, type.map_key()));
    out_ += ':';
    write_value(entry, reflection, *type.map_value(), -1);
  }

  // The value of the field, or the value at `index` if the field is a list.
  void write_value(const Message& message, const Reflection& reflection,
                   const FieldDescriptor& field, int index) {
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
        out_ += '"';
        out_ += get(&Reflection::GetEnum, &Reflection::GetRepeatedEnum)->name();
        out_ += '"';
        return;
      case FieldDescriptor::CPPTYPE_STRING:
        return write_text(field, get(&Reflection::GetString, &Reflection::GetRepeatedString));
      case FieldDescriptor::CPPTYPE_MESSAGE:
        return write(index < 0 ? reflection.GetMessage(message, &field)
                               : reflection.GetRepeatedMessage(message, &field, index));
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
    if (field.type() != FieldDescriptor::TYPE_BYTES) {
      out_ += json_quoted(text);
      return;
    }
    out_ += '"' + to_base64(text) + '"';
  }

  std::string& out_;
  bool standard_;
};

// Invalid bytes can only be inside a text.
std::string as_utf8(std::string json) {
  namespace utf = boost::locale::utf;
  if (std::all_of(json.begin(), json.end(), [](unsigned char c) { return c < 0x80; })) return json;
  std::string valid;
  for (auto next = json.begin(); next != json.end();) {
    const auto first = next;
    if (utf::is_valid_codepoint(utf::utf_traits<char>::decode(next, json.end()))) {
      valid.append(first, next);
    } else {
      valid += "\\ufffd";
      next = first + 1;
    }
  }
  return valid;
}

}  // namespace

std::string to_json(const Message& message) {
  std::string text;
  Writer(text, false).write(message);
  return text;
}

std::string to_standard_json(const Message& message) {
  std::string text;
  Writer(text, true).write(message);
  return as_utf8(std::move(text));
}

}  // namespace meseta::api
