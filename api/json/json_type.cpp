#include "api/json/json_type.hpp"

#include <google/protobuf/descriptor.pb.h>

#include <map>

namespace meseta::api {

JsonType::Field::Field(const google::protobuf::FieldDescriptor& field)
    : descriptor(&field),
      name(field.name()),
      key('"' + std::string(field.name()) + "\":"),
      is_map(field.is_map()),
      is_always_written(field.has_default_value() && !field.options().deprecated()) {}

const JsonType& JsonType::of(const google::protobuf::Message& message) {
  thread_local std::map<const google::protobuf::Reflection*, JsonType> types;
  return types.try_emplace(message.GetReflection(), message).first->second;
}

JsonType::JsonType(const google::protobuf::Message& message)
    : reflection_(message.GetReflection()) {
  const google::protobuf::Descriptor& type = *message.GetDescriptor();
  for (int i = 0; i < type.field_count(); ++i) fields_.emplace_back(*type.field(i));
}

const JsonType::Field* JsonType::find(std::string_view name) const {
  for (const Field& field : fields_) {
    if (field.name == name) return &field;
  }
  return nullptr;
}

}  // namespace meseta::api
