// Field is a value in an object of Kubernetes. It can be missing, and null counts as missing.
//
// A value of the wrong type is recorded as the object's error, and reads as missing. Numbers and
// booleans can be texts, as all scalars of YAML are.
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
  // `error` keeps the first error.
  Field(Json value, std::string& error, std::string_view key = "the object")
      : value_(value), present_(!value.is_null()), key_(key), error_(&error) {}

  explicit operator bool() const { return present_; }
  [[nodiscard]] Field operator[](std::string_view key) const;
  [[nodiscard]] std::string_view key() const { return key_; }
  [[nodiscard]] Json json() const { return value_; }  // Only if it is present.

  [[nodiscard]] std::vector<Field> items() const;
  [[nodiscard]] std::vector<Field> members() const;
  // `otherwise` also stands for the empty text.
  [[nodiscard]] std::string_view text(std::string_view otherwise = "") const;
  // A text, a number or a boolean.
  [[nodiscard]] std::string scalar() const;
  // The first choice is the default.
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
