// validate_constraints() checks offer constraints before they are compiled.
//
// It checks everything except the syntax of the regexes. An error message begins with the path of
// the invalid field, as in
// `offer_constraints.role_constraints["eng"].groups[0].constraints[2].text_equals.value: …`.
#pragma once

#include <vector>

#include "engine/base/result.hpp"
#include "engine/constraints/limits.hpp"
#include "engine/constraints/offer_constraints.hpp"

namespace meseta {

[[nodiscard]] Result<void> validate_constraints(const OfferConstraints& constraints,
                                                const ConstraintLimits& limits = {});

// Returns an error if there are constraints for a role that is not among `roles`, the roles of the
// framework.
[[nodiscard]] Result<void> validate_constrained_roles(const OfferConstraints& constraints,
                                                      const std::vector<Text>& roles);

}  // namespace meseta
