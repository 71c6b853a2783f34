// Condition is a test of one property of an agent, or of one label of a task.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::placement {

// If the property is missing, only a negated condition holds.
struct Condition {
  enum class Kind : std::uint8_t {
    Exists,
    Equals,
    Matches,
    In,       // `text` has the values, separated by commas.
    Greater,  // The property and `text` are integers, as for Less.
    Less,
  };

  std::string property;
  Kind kind = Kind::Exists;
  bool negated = false;
  std::string text;

  friend auto operator<=>(const Condition&, const Condition&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("", self.property);
    v("", self.kind);
    v("", self.negated);
    v("", self.text);
  }
};

// It selects what meets all its conditions. So an empty one selects everything.
using Selector = std::vector<Condition>;

[[nodiscard]] std::string to_string(const Condition& condition);

}  // namespace meseta::placement
