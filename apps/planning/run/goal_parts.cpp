#include "planning/run/goal_parts.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/int128.hpp"

namespace meseta::planning {

namespace {

Fraction ratio(Int128 part, Int128 whole) {
  if (part <= 0 || whole <= 0) return {};
  return fraction_of(static_cast<Uint128>(part), static_cast<Uint128>(whole));
}

// Returns the task counts for the period between two snapshots. Cumulative counts, such as
// `finished`, become differences. Current counts, such as `running`, are taken from `last`.
TaskCounts between(const TaskCounts& first, const TaskCounts& last) {
  TaskCounts tasks = last;
  for (const auto count :
       {&TaskCounts::submitted, &TaskCounts::finished, &TaskCounts::failed, &TaskCounts::killed,
        &TaskCounts::lost, &TaskCounts::error, &TaskCounts::withdrawn}) {
    tasks.*count -= first.*count;
  }
  return tasks;
}

Preemptions between(const Preemptions& first, const Preemptions& last) {
  return {.tasks = last.tasks - first.tasks,
          .for_loans = last.for_loans - first.for_loans,
          .cpu_seconds_milli = last.cpu_seconds_milli - first.cpu_seconds_milli,
          .gpu_seconds_milli = last.gpu_seconds_milli - first.gpu_seconds_milli};
}

}  // namespace

GoalParts::GoalParts(std::span<const Goal> goals, std::span<const std::string> frameworks) {
  parts_.reserve(goals.size());
  for (const Goal& goal : goals) {
    Part part{.goal = goal};
    const auto name = std::find(frameworks.begin(), frameworks.end(), goal.framework);
    if (name != frameworks.end()) {
      part.framework = static_cast<std::uint32_t>(name - frameworks.begin());
    }
    parts_.push_back(std::move(part));
  }
}

std::vector<Duration> GoalParts::times() const {
  std::vector<Duration> times;
  times.reserve(2 * parts_.size());
  for (const Part& part : parts_) {
    if (!part.goal.partial()) continue;
    times.push_back(part.goal.from);
    if (part.goal.to) times.push_back(*part.goal.to);
  }
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  return times;
}

void GoalParts::note(Duration now, const Count& count) {
  for (Part& part : parts_) {
    if (!part.goal.partial()) continue;
    if (now == part.goal.from) part.first = count(part.framework);
    if (now == part.goal.to) part.last = count(part.framework);
  }
}

void GoalParts::finish(Duration end, const Count& count) {
  for (Part& part : parts_) {
    const bool open = part.first && !part.last && end > part.goal.from;
    if (open) part.last = count(part.framework);
  }
}

void GoalParts::add(Quantiles Part::*times, std::uint32_t framework, Duration since,
                    Duration until) {
  for (Part& part : parts_) {
    if (!part.goal.partial() || part.framework.value_or(framework) != framework) continue;
    const Duration to = part.goal.to.value_or(until + Duration{1});
    if (since >= to || until < part.goal.from) continue;
    (part.*times).add(std::min(until, to) - since);
  }
}

Summary GoalParts::summary_of(Part& part) {
  const Totals& first = *part.first;
  const Totals& last = *part.last;
  const auto use = [&](Usage::Name name) {
    return ratio(last.used[name] - first.used[name], last.capacity[name] - first.capacity[name]);
  };
  const Outage outage{
      .instances = last.instances,
      .seconds_milli = static_cast<std::int64_t>((last.missing - first.missing) / 1'000'000),
      .missing_ns = last.missing - first.missing,
      .wanted_ns = last.wanted - first.wanted,
      .wanted_unknown = last.wanted_unknown};
  Summary summary;
  summary.preemptions = between(first.preemptions, last.preemptions);
  if (part.framework) {
    summary.frameworks_detail = {{.name = part.goal.framework,
                                  .dominant_share = use(Usage::Cpus),
                                  .tasks = between(first.tasks, last.tasks),
                                  .launch_latency = part.launch.spread(),
                                  .waiting = part.waiting.spread(),
                                  .outage = outage,
                                  .preemptions = summary.preemptions}};
    return summary;
  }
  summary.tasks = between(first.tasks, last.tasks);
  summary.launch_latency = part.launch.spread();
  summary.waiting = part.waiting.spread();
  summary.outage = outage;
  summary.utilization = {use(Usage::Cpus), use(Usage::Mem), use(Usage::Gpus)};
  return summary;
}

GoalResult GoalParts::result(std::size_t goal) {
  Part& part = parts_[goal];
  if (part.first && part.last) return evaluate(part.goal, summary_of(part));
  Summary nothing;
  if (part.framework) nothing.frameworks_detail = {{.name = part.goal.framework}};
  const Measure::Unit unit = evaluate(part.goal, nothing).value.unit;
  return {part.goal.expr, Measure::absent(unit), false, "the run ended before that period"};
}

}  // namespace meseta::planning
