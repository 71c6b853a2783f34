#include "tests/api/messages.hpp"

#include <google/protobuf/descriptor.pb.h>

#include <set>
#include <string>

#include "mesos/v1/agent/agent.pb.h"
#include "mesos/v1/executor/executor.pb.h"
#include "mesos/v1/master/master.pb.h"
#include "mesos/v1/resource_provider/resource_provider.pb.h"

namespace meseta::api {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::FileDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

void add(const Descriptor& type, std::vector<const Descriptor*>& all) {
  if (type.options().map_entry()) return;
  all.push_back(&type);
  for (int i = 0; i < type.nested_type_count(); ++i) add(*type.nested_type(i), all);
}

void add(const FileDescriptor& file, std::set<const FileDescriptor*>& seen,
         std::vector<const Descriptor*>& all) {
  if (file.package().rfind("mesos", 0) != 0 || !seen.insert(&file).second) return;
  for (int i = 0; i < file.dependency_count(); ++i) add(*file.dependency(i), seen, all);
  for (int i = 0; i < file.message_type_count(); ++i) add(*file.message_type(i), all);
}

class Filler {
 public:
  void fill(Message& message, int depth) {
    const Descriptor& type = *message.GetDescriptor();
    for (int i = 0; i < type.field_count(); ++i) {
      const FieldDescriptor& field = *type.field(i);
      if (depth == 0 && !field.is_required() && !type.options().map_entry()) continue;
      for (int n = field.is_repeated() ? 2 : 1; n > 0; --n) put(message, field, depth);
    }
  }

 private:
  void put(Message& m, const FieldDescriptor& field, int depth) {
    const Reflection& r = *m.GetReflection();
    const auto set = [&](auto one, auto another, auto value) {
      if (field.is_repeated()) {
        (r.*another)(&m, &field, value);
      } else {
        (r.*one)(&m, &field, value);
      }
    };
    const int n = ++count_;
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_INT32:
        return set(&Reflection::SetInt32, &Reflection::AddInt32, -n);
      case FieldDescriptor::CPPTYPE_INT64:
        return set(&Reflection::SetInt64, &Reflection::AddInt64, INT64_MIN + n);
      case FieldDescriptor::CPPTYPE_UINT32:
        return set(&Reflection::SetUInt32, &Reflection::AddUInt32, UINT32_MAX - n);
      case FieldDescriptor::CPPTYPE_UINT64:
        return set(&Reflection::SetUInt64, &Reflection::AddUInt64, UINT64_MAX - n);
      case FieldDescriptor::CPPTYPE_DOUBLE:
        return set(&Reflection::SetDouble, &Reflection::AddDouble, n / 10.0);
      case FieldDescriptor::CPPTYPE_BOOL:
        return set(&Reflection::SetBool, &Reflection::AddBool, n % 2 == 0);
      case FieldDescriptor::CPPTYPE_STRING: {
        using Put = void (Reflection::*)(Message*, const FieldDescriptor*, std::string) const;
        return set(Put{&Reflection::SetString}, Put{&Reflection::AddString},
                   std::string("\"\\\n\x01 ") + std::to_string(n));
      }
      case FieldDescriptor::CPPTYPE_ENUM:
        return set(&Reflection::SetEnum, &Reflection::AddEnum,
                   field.enum_type()->value(n % field.enum_type()->value_count()));
      case FieldDescriptor::CPPTYPE_MESSAGE:
        return fill(
            *(field.is_repeated() ? r.AddMessage(&m, &field) : r.MutableMessage(&m, &field)),
            depth > 0 ? depth - 1 : 0);
      case FieldDescriptor::CPPTYPE_FLOAT:
        break;
    }
  }

  int count_ = 0;
};

}  // namespace

std::vector<const Descriptor*> all_messages() {
  std::set<const FileDescriptor*> seen;
  std::vector<const Descriptor*> all;
  for (const FileDescriptor* const file :
       {mesos::v1::master::Call::descriptor()->file(), mesos::v1::agent::Call::descriptor()->file(),
        mesos::v1::executor::Call::descriptor()->file(),
        mesos::v1::resource_provider::Call::descriptor()->file()}) {
    add(*file, seen, all);
  }
  return all;
}

std::unique_ptr<Message> filled(const Descriptor& type, int depth) {
  std::unique_ptr<Message> message(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New());
  Filler().fill(*message, depth);
  return message;
}

}  // namespace meseta::api
