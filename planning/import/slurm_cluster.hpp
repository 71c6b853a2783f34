// SlurmCluster is the nodes and jobs that `sinfo` and `squeue` have listed, as JSON or as text.
//
// An account becomes a role, with a framework for each partition in which it has jobs. A running
// job becomes a task on each of its nodes. Slurm lists only the sums of a job, so its tasks are
// made when all nodes are known.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/slurm_values.hpp"
#include "text/page_values.hpp"

namespace meseta::cli {

// Equal nodes. A node is listed once for each of its partitions.
struct SlurmNodes {
  std::vector<std::string> names;
  std::string state;  // Words and signs, as in `mixed+drain` or `idle*`.
  std::int64_t cpus = 0;
  std::int64_t mem_milli = 0;
  std::string gres;
  std::vector<std::string> partitions;
  std::vector<std::string> features;
};

struct SlurmJob {
  // What it has on one node. 0: unknown.
  struct Part {
    std::int64_t cores = 0;
    std::int64_t mem = 0;
    std::int64_t gpus = 0;
  };

  std::string id;
  std::string account;
  std::string partitions;
  std::string state;
  std::string array;  // The numbers of the waiting jobs of an array, as in `1-9%2`.
  std::string hosts;
  SlurmResources sum;       // Of all its nodes.
  std::vector<Part> parts;  // For each of its hosts, or empty.
  std::optional<std::int64_t> seconds_left;
};

class SlurmCluster {
 public:
  explicit SlurmCluster(ClusterSnapshot& into) : into_(into) {}

  // Each returns false, and changes nothing, if the content is not from Slurm.
  bool read_json(Json document);          // slurm_json.cpp
  bool read_text(std::string_view text);  // slurm_text.cpp

  // Adds the jobs to the snapshot.
  void finish();

 private:
  struct Placed {
    SlurmJob job;
    std::vector<std::string> hosts;  // Empty: it waits.
    std::uint32_t copies = 1;
  };

  void add(const SlurmNodes& nodes);
  void add(SlurmJob job);
  SeenFramework& framework_of(const SlurmJob& job);
  void add_waiting(const Placed& placed);
  void add_running(const Placed& placed, std::map<std::string, SeenAmounts>& free);

  ClusterSnapshot& into_;
  std::map<std::string, std::size_t> nodes_;       // Index in the snapshot, by name.
  std::map<std::string, std::size_t> partitions_;  // Number of nodes, by name.
  std::vector<Placed> jobs_;
  std::uint64_t tasks_ = 0;
};

}  // namespace meseta::cli
