// The YAML of Slurm is the section `slurm` of a scenario, and the columns that it needs of jobs.
#pragma once

#include <string>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// Each account must be followed by its users.
[[nodiscard]] std::string slurm_yaml(const SlurmPolicy& policy);

inline constexpr const char* kAccountingColumns =
    ",account,user,qos,partition,reservation,nodes,billing";
[[nodiscard]] std::string accounting_fields(const JobAccounting& job);

}  // namespace meseta::planning
