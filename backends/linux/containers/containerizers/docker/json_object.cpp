#include "backends/linux/containers/containerizers/docker/json_object.hpp"

#include <utility>

#include "engine/resources/compact_json.hpp"

namespace meseta {

void JsonObject::set(const std::string& name, std::string json) {
  fields_[name] = {.json = std::move(json), .list = {}, .entries = {}};
}

void JsonObject::set_text(const std::string& name, std::string_view text) {
  set(name, json_quoted(text));
}

void JsonObject::set_number(const std::string& name, std::int64_t number) {
  set(name, std::to_string(number));
}

void JsonObject::set_texts(const std::string& name, const std::vector<std::string>& texts) {
  set(name, "[]");
  for (const std::string& text : texts) add_text(name, text);
}

void JsonObject::set_unless_empty(const std::string& name, const JsonObject& object) {
  if (!object.empty()) set(name, object.text());
}

void JsonObject::add(const std::string& name, std::string json) {
  Field& field = fields_[name];
  field.json.clear();
  field.list.push_back(std::move(json));
}

void JsonObject::add_text(const std::string& name, std::string_view text) {
  add(name, json_quoted(text));
}

void JsonObject::put(const std::string& name, const std::string& key, std::string json) {
  Field& field = fields_[name];
  field.json.clear();
  field.entries[key] = std::move(json);
}

std::string JsonObject::text() const {
  return json_object(fields_, [](const Field& field) {
    if (!field.json.empty()) return field.json;
    return field.entries.empty() ? json_array(field.list) : json_object(field.entries);
  });
}

}  // namespace meseta
