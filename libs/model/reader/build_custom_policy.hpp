// build_custom_policy() checks that a framework's custom policy accepts the given parameters and
// suits the framework's load (its service, batch or trace).
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// Sets `spec.policy` and `spec.parameters`. The load of `spec` (its service, batch or trace) must
// already be set.
void build_custom_policy(const scenario::Framework& from, const Building& building,
                         FrameworkSpec& spec);

}  // namespace meseta
