// build_custom_policy() checks that a framework's custom policy suits its parameters and its load.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// Sets `policy` and `parameters`. The load must be set.
void build_custom_policy(const scenario::Framework& from, const Building& building,
                         FrameworkSpec& made);

}  // namespace meseta
