// HistoryReader is the part of an import that reads what has happened: the output of Slurm's
// `sacct`, or the record of a master. The snapshot then has those jobs instead of the present ones.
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
  // Unknown if the content is no history.
  [[nodiscard]] Result<SeenSystem> add(std::string_view content, const std::string& source);
  [[nodiscard]] bool empty() const { return sacct_.empty() && usage_.empty(); }

  // Call it once, after all files, and instead of SlurmCluster::finish().
  void finish(SlurmCluster& slurm, ClusterSnapshot& into);

 private:
  SacctLog sacct_;
  std::vector<UsageFile> usage_;
};

// history_of_master.cpp
void add_usage_record(const UsageRecord& record, ClusterSnapshot& into);

}  // namespace meseta::planning
