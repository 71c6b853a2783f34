// Field is a value in a Kubernetes object. The value can be missing, and null counts as missing.
//
// A value of the wrong type is recorded as the object's error, and reads as missing. Numbers and
// booleans may be given as strings, because all scalars that come from YAML are strings.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "text/page_values.hpp"

namespace meseta::planning::kubernetes {

[[nodiscard]] inline bool is_one_of(std::string_view text,
                                    std::initializer_list<std::string_view> texts) {
  for (const std::string_view one : texts) {
    if (one == text) return true;
  }
  return false;
}

class Field {
 public:
  // The first error in this field or in any field below it is stored in `error`.
  Field(Json value, std::string& error, std::string_view key = "the object")
      : value_(value), present_(!value.is_null()), key_(key), error_(&error) {}

  explicit operator bool() const { return present_; }
  [[nodiscard]] Field operator[](std::string_view key) const;
  [[nodiscard]] std::string_view key() const { return key_; }
  [[nodiscard]] Json json() const { return value_; }  // Call it only if the field is present.

  [[nodiscard]] std::vector<Field> items() const;
  [[nodiscard]] std::vector<Field> members() const;
  // Returns the string value, or `otherwise` if the field is missing or is an empty string.
  [[nodiscard]] std::string_view text(std::string_view otherwise = "") const;
  // Returns a string, number or boolean value as text. Returns an empty string if the field is
  // missing.
  [[nodiscard]] std::string scalar() const;
  // Returns the string value, which must be one of `choices`. If the field is missing or invalid,
  // returns the first choice.
  [[nodiscard]] std::string_view choice(std::initializer_list<std::string_view> choices) const;
  [[nodiscard]] std::optional<std::int64_t> integer(std::int64_t min = 0,
                                                    std::int64_t max = INT32_MAX) const;
  [[nodiscard]] bool is_true() const;

  void refuse(std::string_view expected) const;

 private:
  Json value_;
  bool present_;
  std::string_view key_;
  std::string* error_;
};

}  // namespace meseta::planning::kubernetes
