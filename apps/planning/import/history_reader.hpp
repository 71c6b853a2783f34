// HistoryReader is the part of an import that reads past jobs, either from the output of Slurm's
// `sacct` or from a master's usage record. The snapshot then contains the past jobs instead of the
// jobs that exist at present.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/traces/sacct.hpp"
#include "model/traces/usage_record.hpp"
#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/slurm_cluster.hpp"

namespace meseta::planning {

class HistoryReader {
 public:
  // Reads one file, and returns the system that wrote it. Returns SourceSystem::Unknown if the
  // content is not a job history.
  [[nodiscard]] Result<SourceSystem> add(std::string_view content, const std::string& source);
  [[nodiscard]] bool empty() const { return sacct_.empty() && usage_.empty(); }

  // Puts the past jobs into the snapshot. Call it once, after all files have been added, and
  // instead of SlurmCluster::finish().
  void finish(SlurmCluster& slurm, ClusterSnapshot& into);

 private:
  SacctLog sacct_;
  std::vector<UsageFile> usage_;
};

// Adds the agents and tasks of a master's usage record to the snapshot. It is defined in
// history_of_master.cpp.
void add_usage_record(const UsageRecord& record, ClusterSnapshot& into);

}  // namespace meseta::planning
