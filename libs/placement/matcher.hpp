// Matcher evaluates conditions. It caches the regular expressions that it has compiled.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "engine/constraints/text_matchers.hpp"
#include "engine/event/info.hpp"
#include "placement/condition.hpp"

namespace meseta::placement {

// Returns the agent's property with this name: its `hostname`, `domain`, `region` or `zone`, or
// else the value of its attribute with this name, as text. Returns no value if the agent has no
// such property.
[[nodiscard]] std::optional<std::string> property_of(const AgentInfo& agent, std::string_view name);

[[nodiscard]] std::optional<std::int64_t> integer_of(std::string_view text);
// Returns the values with which a condition compares: the single value of an Equals condition, or
// the listed values of an In condition.
[[nodiscard]] std::vector<std::string_view> values_of(const Condition& condition);

class Matcher {
 public:
  explicit Matcher(std::shared_ptr<TextMatchers> matchers) : matchers_(std::move(matchers)) {}

  [[nodiscard]] bool holds(const Condition& condition, const AgentInfo& agent);
  // Returns true if the condition is met by a property with this value. `value` is null if the
  // property is missing.
  [[nodiscard]] bool holds_for(const Condition& condition, const std::string* value);

 private:
  std::shared_ptr<TextMatchers> matchers_;
  std::map<std::string, std::unique_ptr<TextMatcher>> compiled_;
};

}  // namespace meseta::placement
