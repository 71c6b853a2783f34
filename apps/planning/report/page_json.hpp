// The functions in page_json build JSON that is safe to embed in an HTML script element, because no
// text from a user can close the element. Each function returns one complete JSON value.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/resources/compact_json.hpp"

namespace meseta::planning::page_json {

std::string text(std::string_view value);
// Returns the number as JSON, or `null` if it is absent or not finite.
std::string number(std::optional<double> value);
std::string object(std::initializer_list<std::pair<std::string_view, std::string_view>> members);

template <class Items, class ToJson>
std::string list(const Items& items, ToJson to_json) {
  return json_array(items, to_json);
}

}  // namespace meseta::planning::page_json
