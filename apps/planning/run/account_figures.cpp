#include "planning/run/account_figures.hpp"

#include <algorithm>
#include <map>

namespace meseta::planning {

namespace {

struct GroupSamples {
  Quantiles waiting;
  Quantiles recorded;
  Quantiles simulated;
  std::uint64_t limited = 0;
};

std::vector<GroupWaits> waits_of_groups(std::map<Text, GroupSamples>& groups) {
  std::vector<GroupWaits> waits;
  waits.reserve(groups.size());
  for (auto& [name, of] : groups) {
    waits.push_back(
        {name.str(), of.waiting.spread(), of.recorded.spread(), of.simulated.spread(), of.limited});
  }
  std::stable_sort(waits.begin(), waits.end(),
                   [](auto& a, auto& b) { return a.waiting.count > b.waiting.count; });
  return waits;
}

std::vector<LimitWaits> waits_for_limits(const Census& census, Time end) {
  std::map<std::string, std::pair<std::vector<std::string>, Quantiles>> limits;
  for (const auto& [framework, book] : census.jobs()) {
    for (const auto& [job, one] : book.limited()) {
      auto& [names, waits] = limits[one.limit];
      names.push_back(book.jobs()[job].recorded->name);
      waits.add(one.waited + (end - std::min(one.since, end)));
    }
  }
  std::vector<LimitWaits> limit_waits;
  limit_waits.reserve(limits.size());
  for (auto& [limit, of] : limits)
    limit_waits.push_back({limit, std::move(of.first), of.second.mean()});
  std::stable_sort(limit_waits.begin(), limit_waits.end(),
                   [](auto& a, auto& b) { return a.jobs.size() > b.jobs.size(); });
  return limit_waits;
}

}  // namespace

void fill_account_figures(const EndedRun& run, const Census& census, Summary& summary) {
  const Duration horizon = run.scenario.duration.value_or(Duration{INT64_MAX});
  std::map<Text, GroupSamples> accounts;
  std::map<Text, GroupSamples> qos;
  for (const auto& [framework, book] : census.jobs()) {
    for (std::uint32_t i = 0; i < book.jobs().size(); ++i) {
      const JobBook::Job& one = book.jobs()[i];
      if (one.recorded == nullptr || one.too_large) continue;
      const TraceJob& job = *one.recorded;
      const bool limited = book.limited().contains(i);
      const auto add_to = [&](GroupSamples& group) {
        const Duration waited =
            one.waited + (one.waiting > 0 ? std::max(run.end - one.since, Duration{}) : Duration{});
        group.waiting.add(waited);
        if (limited) ++group.limited;
        if (summary.recorded.jobs == 0 || !job.recorded_wait) return;
        group.recorded.add(
            std::min(*job.recorded_wait, std::max(horizon - job.submit, Duration{})));
        group.simulated.add(waited);
      };
      if (!job.accounting.account.empty()) add_to(accounts[job.accounting.account]);
      if (!job.accounting.qos.empty()) add_to(qos[job.accounting.qos]);
    }
  }
  summary.accounts = waits_of_groups(accounts);
  summary.qos = waits_of_groups(qos);
  summary.limits = waits_for_limits(census, run.end);
}

}  // namespace meseta::planning
