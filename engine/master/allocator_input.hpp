// compile_constraints() is one of the functions that prepare the descriptions of frameworks and
// agents for the allocator.
#pragma once

#include <memory>

#include "engine/base/result.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/event/info.hpp"
#include "engine/master/options.hpp"

namespace meseta::master {

// Those of the options, or some that refuse each regex.
[[nodiscard]] TextMatchers& matchers_of(const MasterOptions& options);

// Null if the framework has no constraints. Refuses invalid constraints, invalid regexes, and
// constraints for roles that the framework does not have.
[[nodiscard]] Result<std::shared_ptr<ConstraintFilter>> compile_constraints(
    const FrameworkInfo& info, const MasterOptions& options);

[[nodiscard]] AgentFacts facts_of(const AgentInfo& info);

}  // namespace meseta::master
