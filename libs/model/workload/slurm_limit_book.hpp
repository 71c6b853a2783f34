// SlurmLimitBook tracks how much of each Slurm limit the running jobs use. Limits belong to
// accounts, users and QOS.
//
// If a job is subject to several limits of the same kind, only the limit of the first QOS that
// defines one is enforced. If no QOS defines one, the limits of the associations are enforced. The
// job's usage is also counted against the limits that are not enforced.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "model/traces/trace.hpp"
#include "model/workload/job_queue.hpp"
#include "model/workload/slurm_policy.hpp"

namespace meseta {

class SlurmLimitBook {
 public:
  struct Counter {
    std::string name;  // The name of the limit, such as `cpus of account physics`.
    SlurmLimits::Kind kind = SlurmLimits::Jobs;
    std::int64_t most = 0;
    std::int64_t used = 0;
    // The number of running jobs on each node. Used only for a limit on nodes.
    std::map<std::uint32_t, std::int64_t> jobs_by_node;
  };
  // The limits that apply to one job. The pointers refer to counters in the SlurmLimitBook.
  struct Claim {
    std::array<std::int64_t, SlurmLimits::kNames.size()> amounts = {};
    std::vector<Counter*> counted;
    std::vector<const Counter*> enforced;

    // Returns a limit that keeps the job from starting on `shares`, or null if the job may start.
    // If `shares` is empty, the job is assumed to use no additional nodes.
    [[nodiscard]] const Counter* blocking_limit(std::span<const JobQueue::Share> shares = {}) const;
    // Returns a limit that the job exceeds even if no other job runs, or null if there is none.
    [[nodiscard]] const Counter* permanent_limit() const;
    // Adds the job's usage to the counters when it starts (`sign` is 1), or subtracts the usage
    // when it ends (`sign` is -1).
    void count(std::span<const JobQueue::Share> shares, std::int64_t sign) const;
  };

  [[nodiscard]] Claim claim(const TraceJob& job, std::span<const SlurmQos* const> qos,
                            std::span<const SlurmAssociation* const> associations);

 private:
  using Kinds = std::array<bool, SlurmLimits::kNames.size()>;

  // Adds `limits` to the claim `to`. The kinds of limit in `replaced` are counted but not enforced.
  // Returns `replaced` plus the kinds that were added.
  Kinds add(const SlurmLimits& limits, const std::string& owner, Kinds replaced, Claim& to);

  // The counter of each limit, keyed by the limit's name.
  std::map<std::string, Counter> counters_;
};

}  // namespace meseta
