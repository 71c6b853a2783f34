// SlurmCluster reads the nodes and jobs that `sinfo`, `scontrol` and `squeue` list into a
// ClusterSnapshot.
//
// An account becomes a role, with one framework for each partition in which the account has jobs. A
// running job becomes one task on each of its nodes. Slurm lists only a job's total resources, so
// the tasks are created only after all nodes are known.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/traces/sacct.hpp"
#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/slurm_conf.hpp"
#include "planning/import/slurm_listing.hpp"
#include "planning/import/slurm_values.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// One or more identical nodes. A source can list a node several times, once for each of its
// partitions.
struct SlurmNodes {
  std::vector<std::string> names;
  // The state as Slurm prints it, with words and symbols, such as `mixed+drain` or `idle*`.
  std::string state;
  std::int64_t cpus = 0;
  std::int64_t mem_milli = 0;
  std::string gres;
  std::vector<std::string> partitions;
  std::vector<std::string> features;
  // The three `used_` fields give the resources in use on each single node.
  std::optional<std::int64_t> used_cpus = {};
  std::optional<std::int64_t> used_mem_milli = {};
  std::string used_gres = {};
  std::int64_t threads = 1;  // The number of threads per core.
  std::string instance_type = {};
};

struct SlurmPartition {
  std::set<std::string> nodes = {};
  // True if the partition's settings have been read. If false, the fields below are only defaults.
  bool described = false;
  bool up = true;
  bool exclusive = false;
  // True if the partition has restrictions that can refuse a job despite free capacity.
  bool limited = false;
  bool oversubscribes = false;  // True if the partition oversubscribes nodes or preempts jobs.
  bool has_time_limit = false;
};

struct SlurmReservation {
  std::vector<std::string> nodes;
  bool active = false;
  bool partial = false;   // True if the reservation covers only some cores of a node.
  bool flexible = false;  // True if the reservation's jobs can also use other nodes.
};

struct SlurmJob {
  // The resources that the job has on one node. A value of 0 means unknown.
  struct Part {
    std::int64_t cores = 0;
    std::int64_t mem = 0;
    std::int64_t gpus = 0;
  };

  std::string id;
  std::string account;
  std::string partitions;
  std::string state;
  std::string array;  // The indices of the waiting jobs in a job array, such as `1-9%2`.
  std::string hosts;
  SlurmResources sum;  // The job's total resources on all of its nodes.
  // One entry for each of the job's hosts, or empty if the split is unknown.
  std::vector<Part> parts;
  std::optional<std::int64_t> seconds_left;
  std::string user = {};
  std::string features = {};
  std::string reservation = {};
  // How the job shares nodes. `no` and `none` mean exclusive use. `user` and `mcs` mean sharing
  // only with the same user or MCS label.
  std::string sharing = {};
  std::string required_hosts = {};
  std::string excluded_hosts = {};
  bool names_model = false;  // True if the job has asked for a specific GPU model.
  bool requeues = true;
};

class SlurmCluster {
 public:
  explicit SlurmCluster(ClusterSnapshot& into) : into_(into) {}

  // These two functions read one input file. Each returns false, and changes nothing, if the
  // content is not from Slurm.
  bool read_json(Json document);          // Defined in slurm_json.cpp.
  bool read_text(std::string_view text);  // Defined in slurm_text.cpp.

  // Adds the present jobs to the snapshot. Call it after all files have been read.
  void finish();
  // Adds the past jobs from `log` to the snapshot. Call it instead of finish().
  void replay(SacctLog& log);  // Defined in history_of_slurm.cpp.

 private:
  struct Placed {
    SlurmJob job;
    std::vector<std::string> hosts;  // The hosts that run the job, or empty if the job is waiting.
    std::uint32_t copies = 1;

    [[nodiscard]] std::uint64_t nodes() const {
      return hosts.empty() ? static_cast<std::uint64_t>(std::max<std::int64_t>(job.sum.nodes, 1))
                           : hosts.size();
    }
    [[nodiscard]] std::uint64_t tasks() const { return nodes() * copies; }
  };

  // The resources that a node has left while the running jobs are being added.
  struct NodeRemainder {
    SnapshotAmounts free;
    SnapshotAmounts
        unexplained;  // The part of the node's reported use that no added job accounts for.
  };

  // The next two functions are defined in slurm_records.cpp.
  bool read_records(std::string_view text);
  // Fills in the settings, nodes and partitions from slurm.conf, where no command output has
  // provided them.
  void apply_conf();

  // Defined in history_of_slurm.cpp.
  void read_policy(const SacctLog& log, std::span<const SacctJob> jobs);

  // The next six functions are defined in slurm_rules.cpp.
  void apply_partitions();
  void apply_reservations();
  void check_settings();
  [[nodiscard]] placement::Rules partition_rules(const SlurmJob& job) const;
  [[nodiscard]] std::uint32_t rules_of(const Placed& placed);
  void add_sharing(const Placed& placed, placement::Rules& to);

  void add(const SlurmNodes& nodes);
  void add(SlurmJob job);
  SnapshotFramework& framework_of(const SlurmJob& job);
  void add_waiting(const Placed& placed);
  void add_running(const Placed& placed, std::map<std::string, NodeRemainder>& rooms);

  ClusterSnapshot& into_;
  // Maps each node name to the index of its agent in the snapshot.
  std::map<std::string, std::size_t> nodes_;
  std::map<std::string, SlurmPartition> partitions_;
  std::map<std::string, SlurmReservation> reservations_;
  bool has_reservation_list_ = false;
  SlurmListing config_{"scontrol show config", into_};
  std::int64_t listed_at_ = 0;  // The time at which `config_` was printed, in seconds since 1970.
  SlurmListings listings_;
  SlurmConf conf_{into_};
  // `reserved_`, `maybe_busy_` and `with_known_use_` hold node names.
  std::set<std::string> reserved_;
  std::set<std::string> maybe_busy_;
  std::set<std::string> with_known_use_;
  std::set<std::string> exclusive_users_;
  std::vector<Placed> jobs_;
  std::uint64_t tasks_ = 0;
};

}  // namespace meseta::planning
