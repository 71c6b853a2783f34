// These functions edit a parsed JSON request and convert it back to text.
#pragma once

#include <string>

#include "engine/resources/json_value.hpp"

namespace meseta::docker {

[[nodiscard]] std::string compact(const JsonValue& value);
[[nodiscard]] JsonValue json_string(std::string text);
// Returns the member `name` of `object`. A missing member is added as an empty value of the type
// `kind`.
[[nodiscard]] JsonValue& member_of(JsonValue& object, const std::string& name,
                                   JsonValue::Kind kind);

}  // namespace meseta::docker
