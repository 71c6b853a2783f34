// JsonType caches what the JSON reader and writer need to know about one protobuf message type.
//
// The cache exists because looking up a message's type, or a field by its name, through reflection
// takes longer than reading the field. Each thread has its own JsonType objects, which live until
// the thread ends.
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

    // Returns the type of the field's values. Valid only for a field of a message type.
    [[nodiscard]] const JsonType& type() const { return type_ == nullptr ? find_type() : *type_; }
    // Both overloads look up a value of an enum field, by name or by number. They return null if
    // the value is unknown.
    [[nodiscard]] const EnumValue* find_value(std::string_view value) const;
    [[nodiscard]] const EnumValue* find_value(int number) const;

    const google::protobuf::FieldDescriptor* descriptor;
    google::protobuf::FieldDescriptor::Type kind;
    std::uint32_t tag;  // The tag that precedes each value of this field in the wire format.
    std::string_view name;
    // The field's name as a JSON key, including the quotes and the colon, as in `"name":`.
    std::string key;
    bool is_repeated;
    bool is_map;

   private:
    const JsonType& find_type() const;

    mutable const JsonType* type_ = nullptr;
    std::vector<EnumValue> values_;
  };

  // Returns the JsonType for the type of `message`, which must be an instance of a generated class.
  [[nodiscard]] static const JsonType& of(const google::protobuf::Message& message);
  explicit JsonType(const google::protobuf::Message& message);
  JsonType(const JsonType&) = delete;
  JsonType& operator=(const JsonType&) = delete;

  [[nodiscard]] const google::protobuf::Reflection& reflection() const { return *reflection_; }
  // Returns the fields in the order of the schema, which must also be the order of their numbers.
  // The type of a map entry has two fields, the key and the value.
  [[nodiscard]] const std::vector<Field>& fields() const { return fields_; }
  // Returns the fields that are written even if they are not set. These are the fields that have a
  // default value and are not deprecated.
  [[nodiscard]] const std::vector<const Field*>& always_written() const { return always_written_; }
  // Returns the field with this name, or null if there is none.
  [[nodiscard]] const Field* find(std::string_view name) const;
  // Returns the field with this wire-format tag, or null if there is none.
  [[nodiscard]] const Field* find_tag(std::uint64_t tag) const {
    return tag < by_tag_.size() && by_tag_[tag] != 0 ? &fields_[by_tag_[tag] - 1U]
                                                     : search_tag(tag);
  }

 private:
  [[nodiscard]] const Field* search_tag(std::uint64_t tag) const;

  const google::protobuf::Reflection* reflection_;
  std::vector<Field> fields_;
  std::vector<const Field*> always_written_;
  // Maps each one-byte tag to the field's index in `fields_` plus 1. Zero means that the table has
  // no entry for the tag.
  std::array<std::uint8_t, 128> by_tag_{};
};

}  // namespace meseta::api
