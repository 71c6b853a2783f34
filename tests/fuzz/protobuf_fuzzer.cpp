// Fuzzes the calls of the API in protobuf.
//
// Most changes of bytes break the length of a message around them. So half of the mutations are
// made by the schema: they clear or set one field. This also turns the seeds, which are JSON, into
// protobuf.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <array>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "api/json/json.hpp"
#include "tests/fuzz/calls.hpp"
#include "tests/fuzz/fuzzer.hpp"

// NOLINTNEXTLINE(readability-identifier-naming): a function of libFuzzer.
extern "C" std::size_t LLVMFuzzerMutate(char* data, std::size_t size, std::size_t size_max);

namespace meseta {

namespace {

namespace pb = google::protobuf;

using Random = std::minstd_rand;

constexpr std::array kCallTypes{"mesos.v1.scheduler.Call", "mesos.v1.executor.Call",
                                "mesos.v1.master.Call", "mesos.v1.agent.Call"};
constexpr std::array kTexts{"", "YQ==", "*", "a/b", "..", "cpus", "gpus", "disk", "ports"};
constexpr std::array kIntegers{"0",
                               "1",
                               "-1",
                               "65536",
                               "4294967295",
                               "9223372036854775807",
                               "-9223372036854775808",
                               "18446744073709551615"};
constexpr std::array kDoubles{"0", "1", "-1", "0.0001", "4e12", "1e300", "Infinity", "NaN"};

template <class List>
auto any_of(const List& list, Random& random) {
  return list[random() % list.size()];
}

std::string random_scalar(const pb::FieldDescriptor& field, Random& random) {
  if (const pb::EnumDescriptor* const names = field.enum_type()) {
    return names->value(static_cast<int>(random() % names->value_count()))->name();
  }
  if (field.cpp_type() == pb::FieldDescriptor::CPPTYPE_STRING) return any_of(kTexts, random);
  if (field.cpp_type() == pb::FieldDescriptor::CPPTYPE_DOUBLE) return any_of(kDoubles, random);
  if (field.cpp_type() == pb::FieldDescriptor::CPPTYPE_BOOL)
    return random() % 2 == 0 ? "true" : "false";
  return any_of(kIntegers, random);
}

// `"name":value`. A message gets its required fields.
std::string random_member(const pb::FieldDescriptor& field, Random& random) {
  const std::string name = "\"" + field.name() + "\":";
  const pb::Descriptor* const type = field.message_type();
  if (type == nullptr) return name + "\"" + random_scalar(field, random) + "\"";
  std::string members;
  for (int i = 0; i < type->field_count(); ++i) {
    if (!type->field(i)->is_required()) continue;
    members += (members.empty() ? "" : ",") + random_member(*type->field(i), random);
  }
  return name + "{" + members + "}";
}

void collect_parts(pb::Message& message, std::vector<pb::Message*>& parts) {
  if (message.GetDescriptor()->field_count() > 0) parts.push_back(&message);
  const pb::Reflection& reflection = *message.GetReflection();
  std::vector<const pb::FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const pb::FieldDescriptor* const field : fields) {
    if (field->message_type() == nullptr || field->is_map()) continue;
    if (!field->is_repeated()) collect_parts(*reflection.MutableMessage(&message, field), parts);
    for (int i = 0; field->is_repeated() && i < reflection.FieldSize(message, field); ++i) {
      collect_parts(*reflection.MutableRepeatedMessage(&message, field, i), parts);
    }
  }
}

void mutate_field(pb::Message& call, Random& random) {
  std::vector<pb::Message*> parts;
  collect_parts(call, parts);
  pb::Message& part = *any_of(parts, random);
  const pb::Descriptor& type = *part.GetDescriptor();
  const pb::FieldDescriptor& field = *type.field(static_cast<int>(random() % type.field_count()));
  if (random() % 4 == 0) return part.GetReflection()->ClearField(&part, &field);
  const std::unique_ptr<pb::Message> added(part.New());
  if (api::from_partial_json("{" + random_member(field, random) + "}", *added))
    part.MergeFrom(*added);
}

// Empty: the input is no call of the type that was drawn.
std::string mutated_call(const std::string& input, Random random) {
  const pb::Descriptor* const type =
      pb::DescriptorPool::generated_pool()->FindMessageTypeByName(any_of(kCallTypes, random));
  const std::unique_ptr<pb::Message> call(
      pb::MessageFactory::generated_factory()->GetPrototype(type)->New());
  if (!api::from_partial_json(input, *call) && !call->ParsePartialFromString(input)) return {};
  mutate_field(*call, random);
  return call->SerializePartialAsString();
}

}  // namespace

void fuzz(std::string_view input) {
  // A seed is kept only if it reaches code that no other does.
  read_calls(input, input.starts_with('{') ? api::Encoding::Json : api::Encoding::Protobuf);
}

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" std::size_t LLVMFuzzerCustomMutator(char* data, std::size_t size, std::size_t size_max,
                                               unsigned seed) {
  const bool json = size > 0 && *data == '{';
  if (json || seed % 2 == 0) {
    const std::string call = mutated_call({data, size}, Random(seed / 2));
    if (json || !call.empty()) return call.copy(data, size_max);
  }
  return LLVMFuzzerMutate(data, size, size_max);
}

}  // namespace meseta
