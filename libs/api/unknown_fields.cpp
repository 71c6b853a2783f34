#include "api/unknown_fields.hpp"

#include <google/protobuf/descriptor.h>

#include "engine/base/closest.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

using google::protobuf::Descriptor;

constexpr std::size_t kReportedMax = 10;

std::string describe_unknown_field(const std::string& key, const JsonValue& value,
                                   const Descriptor& type) {
  std::vector<std::string> known;
  known.reserve(static_cast<std::size_t>(type.field_count()));
  for (int i = 0; i < type.field_count(); ++i) known.emplace_back(type.field(i)->name());
  const std::string_view near = closest(key, known);
  return "column " + std::to_string(value.column) + ": unknown field " + quote_input(key) +
         (near.empty() ? "" : "; did you mean " + quote_input(near) + "?");
}

// Adds a message to `found` for each unknown field in `json`. The recursion is bounded by the
// nesting depth of the parsed JSON.
void find_unknown(const JsonValue& json, const Descriptor& type, std::vector<std::string>& found) {
  if (json.kind == JsonValue::Kind::Array) {
    for (const JsonValue& item : json.items) find_unknown(item, type, found);
  }
  for (std::size_t i = 0; i < json.keys.size() && found.size() < kReportedMax; ++i) {
    const JsonValue& value = json.items[i];
    const auto* const field = type.FindFieldByName(json.keys[i]);
    if (field == nullptr) {
      found.push_back(describe_unknown_field(json.keys[i], value, type));
    } else if (field->message_type() != nullptr && !field->is_map()) {
      find_unknown(value, *field->message_type(), found);
    }
  }
}

std::vector<std::string> unknown_fields(std::string_view json, const Descriptor& type) {
  std::vector<std::string> found;
  if (const auto root = parse_json(json)) find_unknown(*root, type, found);
  return found;
}

}  // namespace

std::vector<std::string> unknown_task_fields(std::string_view json) {
  return unknown_fields(json, *mesos::v1::TaskInfo::descriptor());
}

std::vector<std::string> unknown_container_fields(std::string_view json) {
  return unknown_fields(json, *mesos::v1::ContainerInfo::descriptor());
}

}  // namespace meseta::api
