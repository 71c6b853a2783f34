// SlurmLimitBook is what running jobs have of each limit of Slurm's accounts, users and QOS.
//
// Of the same limit, only that of the first QOS that has one holds, or else those of the
// associations. A job counts in the others, too.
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
    std::string name;  // `cpus of account physics`
    SlurmLimits::Kind kind = SlurmLimits::Jobs;
    std::int64_t most = 0;
    std::int64_t used = 0;
    std::map<std::uint32_t, std::int64_t> jobs_by_node;  // Only for a limit of nodes.
  };
  // The limits of one job. They refer to the book.
  struct Claim {
    std::array<std::int64_t, SlurmLimits::kNames.size()> amounts = {};
    std::vector<Counter*> counted;
    std::vector<const Counter*> enforced;

    // Null if the job may start. Without shares, it is assumed to add as few nodes as it can.
    [[nodiscard]] const Counter* obstacle(std::span<const JobQueue::Share> shares = {}) const;
    // A limit that the job exceeds all alone, or null.
    [[nodiscard]] const Counter* lasting_obstacle() const;
    // The job starts, or with a sign of -1 it has ended.
    void count(std::span<const JobQueue::Share> shares, std::int64_t sign) const;
  };

  [[nodiscard]] Claim claim(const TraceJob& job, std::span<const SlurmQos* const> qos,
                            std::span<const SlurmAssociation* const> associations);

 private:
  using Kinds = std::array<bool, SlurmLimits::kNames.size()>;

  // Returns `replaced`, and the kinds that `limits` has.
  Kinds add(const SlurmLimits& limits, const std::string& owner, Kinds replaced, Claim& to);

  std::map<std::string, Counter> counters_;  // By name.
};

}  // namespace meseta
