// The findings about volumes are those of namespaces that hold more than their size.
#pragma once

#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/doctor/diagnosis.hpp"

namespace meseta::cli {

// Asks the leader what its agents have measured. It adds nothing if no master leads.
void add_volume_findings(MasterQuery& master, const ClusterReadings& cluster, Diagnosis& diagnosis);

}  // namespace meseta::cli
