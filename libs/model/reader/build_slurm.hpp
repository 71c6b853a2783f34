// build_slurm() builds the `slurm` section of a scenario.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// Sets `built.slurm`. The cluster, frameworks, traces and rules of `built` must already be set.
void build_slurm(const scenario::Scenario& from, const Building& building, Scenario& built);

}  // namespace meseta
