#include "planning/import/json_fields.hpp"

#include <cmath>
#include <utility>

#include "engine/resources/text_cursor.hpp"

namespace meseta::cli {

std::optional<Json> json_at(Json object, std::string_view key) {
  Json value;
  auto field = key.starts_with('/') ? object.at_pointer(key) : object[key];
  if (std::move(field).get(value) != simdjson::SUCCESS || value.is_null()) return std::nullopt;
  return value;
}

bool has_list(Json object, std::string_view key) {
  const auto value = json_at(object, key);
  return value && value->is_array();
}

std::string value_text(Json value) {
  return value.is_string() ? text_in(value, "") : simdjson::minify(value);
}

std::int64_t json_milli(Json value, const std::string& owner, const std::string& field,
                        ClusterSnapshot& snapshot) {
  const double milli = number_in(value, "") * 1000;
  if (value.is_number() && milli >= 0 && milli <= static_cast<double>(kSeenMilliMax)) {
    return std::llround(milli);
  }
  snapshot.fail(meseta::quoted(owner) + ": " + field + " is " +
                meseta::quoted(simdjson::minify(value)) +
                "; expected a number from 0 to 1000000000");
  return 0;
}

}  // namespace meseta::cli
