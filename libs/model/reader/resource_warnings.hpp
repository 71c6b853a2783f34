// warn_of_resources() finds resource names that are probably misspelled. Any name is allowed, so
// `cpu` instead of `cpus` is not an error, but no task would run.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// Adds one warning for each resource name that is probably misspelled, at its first occurrence. The
// cluster and frameworks of `built` must already be set.
void warn_of_resources(const scenario::Scenario& from, const Scenario& built,
                       const Building& building);

}  // namespace meseta
