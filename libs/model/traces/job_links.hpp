// A link is an item of TraceJob::after: one job waits for another. Jobs that are linked, directly
// or not, are a workflow.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

inline constexpr std::uint64_t kJobLinksMax = 20'000'000;  // In one trace.

struct NamedLink {
  std::uint32_t job = 0;
  std::string after;
};

// Lets each job wait for all jobs of the name. A name that no job has gives a warning.
[[nodiscard]] Result<void> link_by_names(std::span<TraceJob> jobs, std::span<const NamedLink> links,
                                         std::string_view file, std::vector<std::string>& warnings);

[[nodiscard]] bool has_links(std::span<const TraceJob> jobs);

inline void unlink_job(TraceJob& job) {
  job.after.clear();
  job.think = {};
}

// The indices of the jobs of each workflow, increasing, and ordered by the first. A job without
// links is a workflow, too.
[[nodiscard]] std::vector<std::vector<std::uint32_t>> workflows_of(std::span<const TraceJob> jobs);

}  // namespace meseta
