#include "planning/sweep/figure_direction.hpp"

#include <algorithm>
#include <array>

#include "planning/sweep/row.hpp"

namespace meseta::planning {

namespace {

// An entry is a metric, or a group whose metrics all have the same direction.
constexpr auto kHigherIsBetter = std::to_array<std::string_view>(
    {kGoalsMet, "availability", "utilization", "dominant_share", "gpu_seconds", "gpu_allocated_max",
     "gpu_allocated_end", "tasks.submitted", "tasks.running", "tasks.running_max", "tasks.finished",
     "jobs.submitted", "jobs.started", "failover.reregistered", "failover.reconciled"});

constexpr auto kLowerIsBetter = std::to_array<std::string_view>(
    {// These metrics are delays and costs.
     "waiting", "launch_latency", "job_waiting", "job_slowdown", "outage", "failover.wall",
     "failover.sim", "critical_path", "sim", "money", "agents", "gpu_fragmentation",
     // These metrics count work that has failed, was disturbed or is unfinished.
     "violations", "tasks.failed", "tasks.killed", "tasks.lost", "tasks.error", "tasks.pending",
     "tasks.withdrawn", "tasks.active", "jobs.withdrawn", "jobs.pending", "jobs.requeued",
     "jobs.split", "preemptions", "preemptions_for_loans", "lost_work",
     // These metrics are the load on the master or on the simulator.
     "frameworks", "messages", "decisions", "offers", "calls", "events", "wall", "peak_rss"});

}  // namespace

std::optional<Direction> direction_of(std::string_view column) {
  const std::string_view metric = column.substr(0, column.find(' '));
  const std::string_view group = metric.substr(0, metric.find('.'));
  const auto matches = [&](std::string_view entry) { return entry == metric || entry == group; };
  if (std::ranges::any_of(kHigherIsBetter, matches)) return Direction::HigherIsBetter;
  if (std::ranges::any_of(kLowerIsBetter, matches)) return Direction::LowerIsBetter;
  return std::nullopt;
}

}  // namespace meseta::planning
