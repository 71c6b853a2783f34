// NamedValues is the list of name-value pairs in which modules receive labels, environment
// variables and HTTP headers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta {

struct NamedValue {
  std::string name;
  std::string value;

  friend bool operator==(const NamedValue&, const NamedValue&) = default;
};
using NamedValues = std::vector<NamedValue>;

// Returns the value of the last entry with this name, or null if there is none.
[[nodiscard]] inline const std::string* find_value(const NamedValues& values,
                                                   std::string_view name) {
  for (auto each = values.rbegin(); each != values.rend(); ++each) {
    if (each->name == name) return &each->value;
  }
  return nullptr;
}

}  // namespace meseta
