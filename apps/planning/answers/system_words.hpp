// This file adapts an answer to the vocabulary of the system from which the cluster was imported.
// An answer about Kubernetes says nodes, pods and namespaces, and an answer about Slurm says nodes.
#pragma once

#include "planning/answers/answer.hpp"

namespace meseta::planning {

// Replaces the words `agent`, `task` and `framework` in the answer's texts with the terms of the
// imported system, such as `node` and `pod`. Only whole words are replaced. Command-line flags and
// names stay unchanged.
void use_system_words(const Scenario& scenario, Answer& answer);

}  // namespace meseta::planning
