// These functions write a scenario's `slurm` section, and the columns of the task list that this
// section needs.
#pragma once

#include <string>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// Returns the `slurm` section as YAML. In `policy.associations`, each account must be followed
// directly by its users.
[[nodiscard]] std::string slurm_yaml(const SlurmPolicy& policy);

inline constexpr const char* kAccountingColumns =
    ",account,user,qos,partition,reservation,nodes,billing";
[[nodiscard]] std::string accounting_fields(const JobAccounting& job);

}  // namespace meseta::planning
