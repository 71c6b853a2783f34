// JSON edits change a request that was parsed, and write it again.
#pragma once

#include <string>

#include "engine/resources/json_value.hpp"

namespace meseta::docker {

[[nodiscard]] std::string compact(const JsonValue& value);
[[nodiscard]] JsonValue json_string(std::string text);
// It is added if it is missing.
[[nodiscard]] JsonValue& member_of(JsonValue& object, const std::string& name,
                                   JsonValue::Kind kind);

}  // namespace meseta::docker
