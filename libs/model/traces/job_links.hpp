// These functions handle links between the jobs of a trace. A link is an item of TraceJob::after,
// and makes one job wait for another job. Jobs that are linked, directly or indirectly, form a
// workflow.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

// The maximum number of links in one trace.
inline constexpr std::uint64_t kJobLinksMax = 20'000'000;

struct NamedLink {
  std::uint32_t job = 0;
  std::string after;
};

// For each link, makes the job with the index `job` wait for all jobs that have the name `after`.
// Adds a warning if no job has that name.
[[nodiscard]] Result<void> link_by_names(std::span<TraceJob> jobs, std::span<const NamedLink> links,
                                         std::string_view file, std::vector<std::string>& warnings);

[[nodiscard]] bool has_links(std::span<const TraceJob> jobs);

inline void unlink_job(TraceJob& job) {
  job.after.clear();
  job.think = {};
}

// Returns the job indices of each workflow in increasing order. The workflows are ordered by their
// first job. A job without links is a workflow by itself.
[[nodiscard]] std::vector<std::vector<std::uint32_t>> workflows_of(std::span<const TraceJob> jobs);

}  // namespace meseta
