// NamedValues is a list of labels, environment variables or HTTP headers, as modules see it.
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

// The last value with this name. Null: there is none.
[[nodiscard]] inline const std::string* find_value(const NamedValues& values,
                                                   std::string_view name) {
  for (auto each = values.rbegin(); each != values.rend(); ++each) {
    if (each->name == name) return &each->value;
  }
  return nullptr;
}

}  // namespace meseta
