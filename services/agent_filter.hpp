// AgentFilter is the test whether an agent meets the constraints of a task.
//
// Offer constraints are not used for this: they are one set for a whole role, and they hold for
// each attribute that is not a text.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/constraints/text_matchers.hpp"
#include "engine/event/info.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

// The agent's `hostname`, `domain`, `region` or `zone`, or the text of its attribute of this name.
[[nodiscard]] std::optional<std::string> property_of(const AgentInfo& agent, std::string_view name);

// `rack`, `!rack`, `rack == a`, `rack != a`, `rack =~ a[0-9]` or `rack !~ a[0-9]`.
[[nodiscard]] Result<Constraint> parse_constraint(std::string_view text, TextMatchers& matchers);
[[nodiscard]] std::string to_string(const Constraint& constraint);

class AgentFilter {
 public:
  explicit AgentFilter(std::shared_ptr<TextMatchers> matchers) : matchers_(std::move(matchers)) {}

  [[nodiscard]] bool holds(const Constraint& constraint, const AgentInfo& agent);

 private:
  std::shared_ptr<TextMatchers> matchers_;
  std::map<std::string, std::unique_ptr<TextMatcher>> compiled_;
};

}  // namespace meseta::services
