// AgentFilter is the test whether an agent meets the constraints of a task.
//
// Offer constraints are not used for this: they are one set for a whole role, and they hold for
// each attribute that is not a text.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "placement/matcher.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

using AgentFilter = placement::Matcher;
using placement::property_of;
using placement::to_string;

// `rack`, `!rack`, `rack == a`, `rack =~ a[0-9]` and so on.
[[nodiscard]] Result<Constraint> parse_constraint(std::string_view text, TextMatchers& matchers);

}  // namespace meseta::services
