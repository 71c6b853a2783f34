#include "model/traces/usage_sums.hpp"

#include <algorithm>

namespace meseta {

namespace {

std::vector<UsageGap> usage_gaps_in(const UsageRecord& record, Time from, Time to) {
  std::vector<UsageGap> gaps;
  const auto add = [&](const UsageGap& gap) {
    if (gap.from >= to || gap.to <= from) return;
    gaps.push_back({std::max(gap.from, from), std::min(gap.to, to), gap.events, gap.why});
  };
  add({Time{}, record.from, 0, "unrecorded"});
  for (const UsageGap& gap : record.gaps) add(gap);
  add({record.to, kTimeMax, 0, "unrecorded"});
  return gaps;
}

}  // namespace

UsageSums sum_usage(const UsageRecord& record, const UsageSums::Options& options) {
  UsageSums sums{.from = options.from,
                 .to = options.to,
                 .gaps = usage_gaps_in(record, options.from, options.to)};
  const Time from = std::max(options.from, record.from);
  for (const UsageTask& task : record.tasks) {
    const bool started = task.start >= from;
    if (std::max(task.start, from) >= options.to || (!started && task.end <= from)) continue;
    const Duration ran = std::min(task.end, options.to) - std::max(task.start, from);
    std::vector<std::string> key;
    key.reserve(options.by.size());
    for (const auto field : options.by) key.push_back(task.*field);
    for (UsageSum* const sum : {&sums.groups[key], &sums.total}) {
      ++sum->tasks;
      if (task.end_is_unknown() && task.end < options.to) ++sum->ends_unknown;
      if (task.executor) ++sum->with_executor;
      for (const auto& [name, milli] : task.resources)
        sum->held[name] += Int128{milli} * (ran.ns / 1000);
      if (started) ++sum->started;
      if (!started || !task.wanted_since) continue;
      ++sum->waits;
      sum->waited_ns += (task.start - *task.wanted_since).ns;
    }
  }
  return sums;
}

}  // namespace meseta
