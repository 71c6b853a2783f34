// These functions build JSON without whitespace from values that are already JSON.
//
//     json_object({{"force", "true"}, {"roles", json_array(names, json_quoted)}})
//
// Each level of nesting copies its values. For large documents use JsonWriter, which avoids these
// copies.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "engine/resources/json_value.hpp"

namespace meseta {

struct AlreadyJson {
  std::string_view operator()(std::string_view json) const { return json; }
};

template <class Items = std::initializer_list<std::string_view>, class ToJson = AlreadyJson>
[[nodiscard]] std::string json_array(const Items& items, ToJson to_json = {}) {
  std::string json = "[";
  for (const auto& item : items) {
    if (json.size() > 1) json += ',';
    json += to_json(item);
  }
  json += ']';
  return json;
}

// Returns a JSON object. `members` is a range of (name, value) pairs, and `to_json` converts each
// value to JSON.
template <class Members = std::initializer_list<std::pair<std::string_view, std::string_view>>,
          class ToJson = AlreadyJson>
[[nodiscard]] std::string json_object(const Members& members, ToJson to_json = {}) {
  std::string json = "{";
  for (const auto& [name, value] : members) {
    if (json.size() > 1) json += ',';
    append_json_quoted(json, name);
    json += ':';
    json += to_json(value);
  }
  json += '}';
  return json;
}

}  // namespace meseta
