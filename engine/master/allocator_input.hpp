// The functions in this file convert the descriptions of frameworks and agents into the form that
// the allocator needs.
#pragma once

#include <memory>

#include "engine/base/result.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/event/info.hpp"
#include "engine/master/options.hpp"

namespace meseta::master {

// Returns the regex compiler that is set in `options`. If none is set, returns a compiler that
// rejects every regex.
[[nodiscard]] TextMatchers& matchers_of(const MasterOptions& options);

// Compiles the framework's offer constraints into a filter, or returns null if it has no
// constraints. Returns an error for invalid constraints, invalid regexes, and constraints for roles
// that the framework does not have.
[[nodiscard]] Result<std::shared_ptr<ConstraintFilter>> compile_constraints(
    const FrameworkInfo& info, const MasterOptions& options);

[[nodiscard]] AgentFacts facts_of(const AgentInfo& info);

}  // namespace meseta::master
