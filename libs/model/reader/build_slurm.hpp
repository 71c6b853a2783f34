// build_slurm() is the builder of the section `slurm` of a scenario.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// `made` must have its cluster, frameworks, traces and rules.
void build_slurm(const scenario::Scenario& from, const Building& building, Scenario& made);

}  // namespace meseta
