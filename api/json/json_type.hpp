// JsonType is what the JSON reader and writer need to know of a type of message, looked up once.
//
// To ask a message for its type, or a type for a field by its name, costs more than to read the
// field. Each thread has its own objects, which last as long as it does.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <string>
#include <string_view>
#include <vector>

namespace meseta::api {

class JsonType {
 public:
  class Field {
   public:
    explicit Field(const google::protobuf::FieldDescriptor& field);

    // The type of `value`, which is a value of this field.
    [[nodiscard]] const JsonType& type_of(const google::protobuf::Message& value) const {
      if (type_ == nullptr) type_ = &JsonType::of(value);
      return *type_;
    }

    const google::protobuf::FieldDescriptor* descriptor;
    std::string_view name;
    std::string key;  // As in `"name":`.
    bool is_map;
    bool is_always_written;  // It has a default and is not deprecated.

   private:
    mutable const JsonType* type_ = nullptr;
  };

  // The message must be of a generated class.
  [[nodiscard]] static const JsonType& of(const google::protobuf::Message& message);
  explicit JsonType(const google::protobuf::Message& message);

  [[nodiscard]] const google::protobuf::Reflection& reflection() const { return *reflection_; }
  // In the order of the schema. An entry of a map has its key and its value.
  [[nodiscard]] const std::vector<Field>& fields() const { return fields_; }
  [[nodiscard]] const Field* find(std::string_view name) const;  // Null if it is unknown.

 private:
  const google::protobuf::Reflection* reflection_;
  std::vector<Field> fields_;
};

}  // namespace meseta::api
