// AgentFilter tests whether an agent meets the constraints of a task.
//
// The scheduler does not use the master's offer constraints for this, for two reasons: a role has
// only one set of offer constraints, and an attribute that is not a text always passes them.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "placement/matcher.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

using AgentFilter = placement::Matcher;
using placement::property_of;
using placement::to_string;

// Parses a constraint such as `rack`, `!rack`, `rack == a` or `rack =~ a[0-9]`.
[[nodiscard]] Result<Constraint> parse_constraint(std::string_view text, TextMatchers& matchers);

}  // namespace meseta::services
