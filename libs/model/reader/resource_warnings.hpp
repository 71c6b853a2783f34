// warn_of_resources() finds names of resources that are probably misspelt. Any name is allowed, so
// `cpu` instead of `cpus` is no error, but nothing would run.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// One warning for each name, at its first place. `made` has the cluster and the frameworks.
void warn_of_resources(const scenario::Scenario& from, const Scenario& made,
                       const Building& building);

}  // namespace meseta
