#include "planning/import/kubernetes_field.hpp"

#include <charconv>
#include <cmath>

#include "engine/resources/text_cursor.hpp"
#include "placement/matcher.hpp"

namespace meseta::planning::kubernetes {

Field Field::operator[](std::string_view key) const {
  if (present_) {
    Json found;
    const auto error = value_[key].get(found);
    if (error == simdjson::SUCCESS) return {found, *error_, key};
    if (error != simdjson::NO_SUCH_FIELD) refuse("a map");
  }
  Field missing = *this;
  missing.present_ = false;
  missing.key_ = key;
  return missing;
}

std::vector<Field> Field::items() const {
  std::vector<Field> all;
  if (simdjson::dom::array list; present_ && value_.get(list) == simdjson::SUCCESS) {
    all.reserve(list.size());
    for (const Json item : list) all.emplace_back(item, *error_, key_);
  } else if (present_) {
    refuse("a list");
  }
  return all;
}

std::vector<Field> Field::members() const {
  std::vector<Field> all;
  if (simdjson::dom::object map; present_ && value_.get(map) == simdjson::SUCCESS) {
    all.reserve(map.size());
    for (const auto member : map) all.emplace_back(member.value, *error_, member.key);
  } else if (present_) {
    refuse("a map");
  }
  return all;
}

std::string_view Field::text(std::string_view otherwise) const {
  std::string_view found;
  if (present_ && value_.get(found) != simdjson::SUCCESS) refuse("a text");
  return found.empty() ? otherwise : found;
}

std::string Field::scalar() const {
  return present_ && (value_.is_number() || value_.is_bool()) ? value_text(value_)
                                                              : std::string(text());
}

std::string_view Field::choice(std::initializer_list<std::string_view> choices) const {
  const std::string_view found = text(*choices.begin());
  if (is_one_of(found, choices)) return found;
  std::vector<std::string> names(choices.begin(), choices.end());
  std::erase(names, "");
  refuse("one of " + join_texts(names, ", "));
  return *choices.begin();
}

std::optional<std::int64_t> Field::integer(std::int64_t min, std::int64_t max) const {
  if (!present_) return std::nullopt;
  const std::string digits = value_text(value_);
  auto number = placement::integer_of(digits);
  if (!number) {
    // Helm writes large integers in floating-point notation, such as `1e+09`.
    double real = 0;
    const char* const last = digits.data() + digits.size();
    const auto [end, error] = std::from_chars(digits.data(), last, real);
    if (error == std::errc{} && end == last && std::abs(real) < 0x1p53 && real == std::floor(real))
      number = static_cast<std::int64_t>(real);
  }
  if (number && *number >= min && *number <= max) return number;
  refuse("an integer from " + std::to_string(min) + " to " + std::to_string(max));
  return std::nullopt;
}

bool Field::is_true() const {
  if (!present_) return false;
  if (bool set = false; value_.get(set) == simdjson::SUCCESS) return set;
  const std::string word = content_key(value_text(value_));
  if (is_one_of(word, {"true", "yes", "on", "y"})) return true;
  if (!is_one_of(word, {"false", "no", "off", "n"})) refuse("true or false");
  return false;
}

void Field::refuse(std::string_view expected) const {
  if (!error_->empty()) return;
  std::string found = present_ ? quote_input(value_text(value_)) : "missing";
  if (present_ && value_.is_array()) found = list_in(value_, "").empty() ? "empty" : "a list";
  if (present_ && value_.is_object()) found = "a map";
  *error_ = std::string(key_) + " is " + found + "; expected " + std::string(expected);
}

}  // namespace meseta::planning::kubernetes
