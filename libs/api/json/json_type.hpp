// JsonType is what the JSON reader and writer need to know of a type of message, looked up once.
//
// To ask a message for its type, or a type for a field by its name, costs more than to read the
// field. Each thread has its own objects, which last as long as it does.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace meseta::api {

class JsonType {
 public:
  struct EnumValue {
    int number;
    std::string_view name;
  };

  class Field {
   public:
    explicit Field(const google::protobuf::FieldDescriptor& field);

    // Of a field whose values are messages.
    [[nodiscard]] const JsonType& type() const { return type_ == nullptr ? find_type() : *type_; }
    // Of a field whose values are of an enum. Null if the value is unknown.
    [[nodiscard]] const EnumValue* find_value(std::string_view value) const;
    [[nodiscard]] const EnumValue* find_value(int number) const;

    const google::protobuf::FieldDescriptor* descriptor;
    google::protobuf::FieldDescriptor::Type kind;
    std::uint32_t tag;  // That precedes each value in the wire format.
    std::string_view name;
    std::string key;  // As in `"name":`.
    bool is_repeated;
    bool is_map;

   private:
    const JsonType& find_type() const;

    mutable const JsonType* type_ = nullptr;
    std::vector<EnumValue> values_;
  };

  // The message must be of a generated class.
  [[nodiscard]] static const JsonType& of(const google::protobuf::Message& message);
  explicit JsonType(const google::protobuf::Message& message);
  JsonType(const JsonType&) = delete;
  JsonType& operator=(const JsonType&) = delete;

  [[nodiscard]] const google::protobuf::Reflection& reflection() const { return *reflection_; }
  // In the order of the schema, which must be that of their numbers. An entry of a map has its key
  // and its value.
  [[nodiscard]] const std::vector<Field>& fields() const { return fields_; }
  // Those that have a default and are not deprecated.
  [[nodiscard]] const std::vector<const Field*>& always_written() const { return always_written_; }
  [[nodiscard]] const Field* find(std::string_view name) const;   // Null if it is unknown.
  [[nodiscard]] const Field* find_tag(std::uint64_t tag) const {  // The same.
    return tag < by_tag_.size() && by_tag_[tag] != 0 ? &fields_[by_tag_[tag] - 1U]
                                                     : search_tag(tag);
  }

 private:
  [[nodiscard]] const Field* search_tag(std::uint64_t tag) const;

  const google::protobuf::Reflection* reflection_;
  std::vector<Field> fields_;
  std::vector<const Field*> always_written_;
  std::array<std::uint8_t, 128> by_tag_{};  // For tags of one byte, the field's place from 1.
};

}  // namespace meseta::api
