// Page JSON is JSON that is safe inside a script element: no text of a user can end the element.
// Each function returns one whole value.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/resources/compact_json.hpp"

namespace meseta::planning::page_json {

std::string text(std::string_view value);
// null if it is absent or not finite.
std::string number(std::optional<double> value);
std::string object(std::initializer_list<std::pair<std::string_view, std::string_view>> members);

template <class Items, class ToJson>
std::string list(const Items& items, ToJson to_json) {
  return json_array(items, to_json);
}

}  // namespace meseta::planning::page_json
