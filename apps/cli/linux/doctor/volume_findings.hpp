// This file adds findings to `meseta doctor` for service volumes that hold more data than their
// declared size.
#pragma once

#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/doctor/diagnosis.hpp"

namespace meseta::cli {

// Asks the leader for the volume usage that the agents have measured, and adds a finding to
// `diagnosis` for each volume that exceeds its size. It does nothing if there is no leader.
void add_volume_findings(MasterQuery& master, const ClusterReadings& cluster, Diagnosis& diagnosis);

}  // namespace meseta::cli
