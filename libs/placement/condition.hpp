// Condition is a test of one property of an agent, or of one label of a task.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::placement {

// If the agent or the task does not have the property, the condition is true only if it is negated.
struct Condition {
  enum class Kind : std::uint8_t {
    Exists,
    Equals,
    Matches,
    In,       // The property equals one of the comma-separated values in `text`.
    Greater,  // The property is greater than `text`. Greater and Less compare both as integers.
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

// A list of conditions that selects the agents or tasks that meet all of them. An empty selector
// selects everything.
using Selector = std::vector<Condition>;

[[nodiscard]] std::string to_string(const Condition& condition);

}  // namespace meseta::placement
