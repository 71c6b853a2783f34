// SlurmCluster is the nodes and jobs that `sinfo`, `scontrol` and `squeue` have listed.
//
// An account becomes a role, with a framework for each partition in which it has jobs. A running
// job becomes a task on each of its nodes. Slurm lists only the sums of a job, so its tasks are
// made when all nodes are known.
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

// Equal nodes. A node is listed once for each of its partitions.
struct SlurmNodes {
  std::vector<std::string> names;
  std::string state;  // Words and signs, as in `mixed+drain` or `idle*`.
  std::int64_t cpus = 0;
  std::int64_t mem_milli = 0;
  std::string gres;
  std::vector<std::string> partitions;
  std::vector<std::string> features;
  std::optional<std::int64_t> used_cpus = {};  // Of each node, like the next two.
  std::optional<std::int64_t> used_mem_milli = {};
  std::string used_gres = {};
  std::int64_t threads = 1;  // Of a core.
  std::string instance_type = {};
};

struct SlurmPartition {
  std::set<std::string> nodes = {};
  bool described = false;  // If not, the following is unknown.
  bool up = true;
  bool exclusive = false;
  bool limited = false;  // It refuses some jobs for which it has room.
  bool shares = false;   // It oversubscribes or preempts.
  bool has_time_limit = false;
};

struct SlurmReservation {
  std::vector<std::string> nodes;
  bool active = false;
  bool partial = false;   // It has only some cores of a node.
  bool flexible = false;  // Its jobs can also use other nodes.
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
  std::string user = {};
  std::string features = {};
  std::string reservation = {};
  std::string sharing = {};  // `no` or `none`: exclusive. Also `user` and `mcs`.
  std::string required_hosts = {};
  std::string excluded_hosts = {};
  bool names_model = false;  // It has asked for the model of its GPUs.
  bool requeues = true;
};

class SlurmCluster {
 public:
  explicit SlurmCluster(ClusterSnapshot& into) : into_(into) {}

  // Each returns false, and changes nothing, if the content is not from Slurm.
  bool read_json(Json document);          // slurm_json.cpp
  bool read_text(std::string_view text);  // slurm_text.cpp

  // Adds the jobs to the snapshot.
  void finish();
  // Adds the jobs of the log instead.
  void replay(SacctLog& log);  // history_of_slurm.cpp

 private:
  struct Placed {
    SlurmJob job;
    std::vector<std::string> hosts;  // Empty: it waits.
    std::uint32_t copies = 1;

    [[nodiscard]] std::uint64_t nodes() const {
      return hosts.empty() ? static_cast<std::uint64_t>(std::max<std::int64_t>(job.sum.nodes, 1))
                           : hosts.size();
    }
    [[nodiscard]] std::uint64_t tasks() const { return nodes() * copies; }
  };

  // What a node has left while jobs are added.
  struct Room {
    SeenAmounts free;
    SeenAmounts unexplained;  // Of what it reports as used.
  };

  // slurm_records.cpp
  bool read_records(std::string_view text);
  // Takes from slurm.conf the settings, nodes and partitions that no command has listed.
  void apply_conf();

  void read_policy(const SacctLog& log, std::span<const SacctJob> jobs);  // history_of_slurm.cpp

  // slurm_rules.cpp
  void apply_partitions();
  void apply_reservations();
  void check_settings();
  [[nodiscard]] placement::Rules partition_rules(const SlurmJob& job) const;
  [[nodiscard]] std::uint32_t rules_of(const Placed& placed);
  void add_sharing(const Placed& placed, placement::Rules& to);

  void add(const SlurmNodes& nodes);
  void add(SlurmJob job);
  SeenFramework& framework_of(const SlurmJob& job);
  void add_waiting(const Placed& placed);
  void add_running(const Placed& placed, std::map<std::string, Room>& rooms);

  ClusterSnapshot& into_;
  std::map<std::string, std::size_t> nodes_;  // Index in the snapshot, by name.
  std::map<std::string, SlurmPartition> partitions_;
  std::map<std::string, SlurmReservation> reservations_;
  bool has_reservation_list_ = false;
  SlurmListing config_{"scontrol show config", into_};
  std::int64_t listed_at_ = 0;  // Its time, in seconds since 1970.
  SlurmListings listings_;
  SlurmConf conf_{into_};
  std::set<std::string> reserved_;  // Nodes, like the next two.
  std::set<std::string> maybe_busy_;
  std::set<std::string> with_known_use_;
  std::set<std::string> exclusive_users_;
  std::vector<Placed> jobs_;
  std::uint64_t tasks_ = 0;
};

}  // namespace meseta::planning
