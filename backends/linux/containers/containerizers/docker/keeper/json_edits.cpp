#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"

#include <map>
#include <utility>

#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

std::string compact(const JsonValue& value) {
  if (value.kind == JsonValue::Kind::Null) return "null";
  if (value.kind == JsonValue::Kind::String) return json_quoted(value.text);
  if (value.kind == JsonValue::Kind::Array) return json_array(value.items, compact);
  if (value.kind != JsonValue::Kind::Object) return value.text;
  // If a name occurs several times, its last value is kept.
  std::map<std::string, std::string> members;
  for (std::size_t i = 0; i < value.keys.size(); ++i)
    members[value.keys[i]] = compact(value.items[i]);
  return json_object(members);
}

JsonValue json_string(std::string text) {
  return {.kind = JsonValue::Kind::String, .text = std::move(text)};
}

JsonValue& member_of(JsonValue& object, const std::string& name, JsonValue::Kind kind) {
  for (std::size_t i = 0; i < object.keys.size(); ++i) {
    if (object.keys[i] == name) return object.items[i];
  }
  object.keys.push_back(name);
  return object.items.emplace_back(JsonValue{.kind = kind});
}

}  // namespace meseta::docker
