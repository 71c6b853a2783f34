// mesos_v1_wire.txt lists all messages of the Mesos API with their fields. The schemas must agree,
// except for offers on demand, priorities and the services of a namespace.
//
//     package mesos.v1
//     enum Status
//       1 DRIVER_NOT_STARTED
//     message ContainerID
//       1 value required string
//       2 parent optional ContainerID
#include <gmock/gmock.h>
#include <google/protobuf/util/message_differencer.h>
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>

#include "tests/api/messages.hpp"

namespace meseta::api {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::util::MessageDifferencer;

using Table = std::map<std::string, std::set<std::string>>;  // By full name: the lines below it.

Table expected() {
  Table table;
  std::ifstream file("tests/api/mesos_v1_wire.txt");
  std::string package;
  std::set<std::string>* lines = nullptr;
  for (std::string line; std::getline(file, line);) {
    std::istringstream words(line);
    std::string kind;
    std::string name;
    words >> kind >> name;
    if (line.front() == ' ') {
      lines->insert(line.substr(2));
    } else if (kind == "package") {
      package = name;
    } else {
      lines = &table[package + "." + name];
    }
  }
  return table;
}

// The name without the package, as far as the schema may leave it out.
std::string short_name(std::string full, const Descriptor& seen_from) {
  const std::string in_common = "mesos.v1.";
  const std::string package = std::string(seen_from.file()->package()) + ".";
  if (full.rfind(package, 0) == 0) return full.substr(package.size());
  if (full.rfind(in_common, 0) == 0) return full.substr(in_common.size());
  return full;
}

std::string type_of(const FieldDescriptor& field) {
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
    return short_name(std::string(field.message_type()->full_name()), *field.containing_type());
  }
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_ENUM) {
    return short_name(std::string(field.enum_type()->full_name()), *field.containing_type());
  }
  return std::string(field.type_name());
}

std::string line_of(const FieldDescriptor& field) {
  const std::string start = std::to_string(field.number()) + " " + std::string(field.name()) + " ";
  if (field.is_map()) {
    const Descriptor& entry = *field.message_type();
    return start + "map " + type_of(*entry.map_key()) + " " + type_of(*entry.map_value());
  }
  const char* const label = field.is_required()   ? "required "
                            : field.is_repeated() ? "repeated "
                                                  : "optional ";
  return start + label + type_of(field);
}

void add(const EnumDescriptor& type, Table& table) {
  std::set<std::string>& lines = table[std::string(type.full_name())];
  for (int i = 0; i < type.value_count(); ++i) {
    lines.insert(std::to_string(type.value(i)->number()) + " " +
                 std::string(type.value(i)->name()));
  }
}

Table actual() {
  Table table;
  for (const Descriptor* const type : all_messages()) {
    std::set<std::string>& lines = table[std::string(type->full_name())];
    for (int i = 0; i < type->field_count(); ++i) lines.insert(line_of(*type->field(i)));
    for (int i = 0; i < type->enum_type_count(); ++i) add(*type->enum_type(i), table);
    for (int i = 0; i < type->file()->enum_type_count(); ++i)
      add(*type->file()->enum_type(i), table);
  }
  return table;
}

TEST(Wire, EachMessageHasTheFieldsOfMesos) {
  const Table theirs = expected();
  Table ours = actual();
  EXPECT_EQ(ours["mesos.v1.Offer"].erase("1000 shape optional string"), 1);
  EXPECT_EQ(ours["mesos.v1.scheduler.Call.Request"].erase("1000 demand optional Demand"), 1);
  EXPECT_EQ(
      ours["mesos.v1.scheduler.Call.Request"].erase("1001 services optional Call.Request.Services"),
      1);
  ours.erase("mesos.v1.scheduler.Call.Request.Services");
  ours.erase("mesos.v1.scheduler.Call.Request.Service");
  for (const auto& [message, field] : {std::pair{"FrameworkInfo", "1000 priority optional int32"},
                                       {"InverseOffer", "1000 drains optional bool"},
                                       {"TaskInfo", "1000 priority optional int32"},
                                       {"TaskInfo", "1001 away_group optional string"},
                                       {"TaskInfo", "1002 away_max optional uint32"},
                                       {"quota.QuotaConfig", "1000 lend optional bool"},
                                       {"quota.QuotaConfig", "1001 priority optional int32"},
                                       {"quota.QuotaConfig", "1002 priority_max optional int32"}}) {
    EXPECT_EQ(ours[std::string("mesos.v1.") + message].erase(field), 1) << message << " " << field;
  }
  std::erase_if(ours,
                [](const auto& one) { return one.first.starts_with("mesos.v1.scheduler.Demand"); });
  ASSERT_GT(theirs.size(), 390U);
  for (const auto& [name, lines] : theirs) {
    const auto found = ours.find(name);
    ASSERT_NE(found, ours.end()) << name << " is missing";
    EXPECT_EQ(found->second, lines) << name;
  }
  for (const auto& [name, lines] : ours) EXPECT_TRUE(theirs.contains(name)) << name;
}

TEST(Wire, EachMessageIsReadAsWritten) {
  for (const Descriptor* const type : all_messages()) {
    const auto message = filled(*type, 2);
    const std::unique_ptr<google::protobuf::Message> read(message->New());
    ASSERT_TRUE(read->ParseFromString(message->SerializeAsString())) << type->full_name();
    EXPECT_TRUE(MessageDifferencer::Equals(*message, *read)) << type->full_name();
  }
}

}  // namespace
}  // namespace meseta::api
