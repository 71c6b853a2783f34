// check_use_of_rules() reports the placement rules that a run would not follow, and the rules that
// look mistyped.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

void check_use_of_rules(const scenario::Scenario& from, const Scenario& built,
                        const Building& building);

}  // namespace meseta
