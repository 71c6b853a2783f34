#include "api/json/json_type.hpp"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/wire_format.h>

#include <algorithm>
#include <map>

#include "engine/base/check.hpp"

namespace meseta::api {

JsonType::Field::Field(const google::protobuf::FieldDescriptor& field)
    : descriptor(&field),
      kind(field.type()),
      tag(google::protobuf::internal::WireFormat::MakeTag(&field)),
      name(field.name()),
      key('"' + std::string(field.name()) + "\":"),
      is_repeated(field.is_repeated()),
      is_map(field.is_map()) {
  CHECK(!field.is_packed());  // The API has no packed fields, so they are not supported.
  const google::protobuf::EnumDescriptor* const values = field.enum_type();
  for (int i = 0; values != nullptr && i < values->value_count(); ++i) {
    values_.push_back({values->value(i)->number(), values->value(i)->name()});
  }
}

const JsonType& JsonType::Field::find_type() const {
  auto* const factory = google::protobuf::MessageFactory::generated_factory();
  type_ = &JsonType::of(*factory->GetPrototype(descriptor->message_type()));
  return *type_;
}

const JsonType::EnumValue* JsonType::Field::find_value(std::string_view value) const {
  for (const EnumValue& known : values_) {
    if (known.name == value) return &known;
  }
  return nullptr;
}

const JsonType::EnumValue* JsonType::Field::find_value(int number) const {
  for (const EnumValue& known : values_) {
    if (known.number == number) return &known;
  }
  return nullptr;
}

const JsonType& JsonType::of(const google::protobuf::Message& message) {
  thread_local std::map<const google::protobuf::Reflection*, JsonType> types;
  return types.try_emplace(message.GetReflection(), message).first->second;
}

JsonType::JsonType(const google::protobuf::Message& message)
    : reflection_(message.GetReflection()) {
  const google::protobuf::Descriptor& type = *message.GetDescriptor();
  for (int i = 0; i < type.field_count(); ++i) fields_.emplace_back(*type.field(i));
  // The writer relies on this order, because the wire format has the fields in the order of their
  // numbers.
  CHECK(std::is_sorted(fields_.begin(), fields_.end(),
                       [](const Field& a, const Field& b) { return a.tag < b.tag; }));
  std::size_t place = 0;
  for (const Field& field : fields_) {
    if (field.descriptor->has_default_value() && !field.descriptor->options().deprecated()) {
      always_written_.push_back(&field);
    }
    if (++place <= UINT8_MAX && field.tag < by_tag_.size()) {
      by_tag_[field.tag] = static_cast<std::uint8_t>(place);
    }
  }
}

const JsonType::Field* JsonType::find(std::string_view name) const {
  for (const Field& field : fields_) {
    if (field.name == name) return &field;
  }
  return nullptr;
}

const JsonType::Field* JsonType::search_tag(std::uint64_t tag) const {
  for (const Field& field : fields_) {
    if (field.tag == tag) return &field;
  }
  return nullptr;
}

}  // namespace meseta::api
