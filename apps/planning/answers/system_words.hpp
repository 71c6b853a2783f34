// The words of a system are those that its users know: an answer about Kubernetes says nodes, pods
// and namespaces, and one about Slurm says nodes.
#pragma once

#include "planning/answers/answer.hpp"

namespace meseta::planning {

// Changes whole words in the texts of an answer. Flags stay, and so do the names of things.
void use_system_words(const Scenario& scenario, Answer& answer);

}  // namespace meseta::planning
