#include "model/traces/job_links.hpp"

#include <algorithm>
#include <boost/pending/disjoint_sets.hpp>

#include "engine/base/lookup.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

Result<void> link_by_names(std::span<TraceJob> jobs, std::span<const NamedLink> links,
                           std::string_view file, std::vector<std::string>& warnings) {
  if (links.empty()) return {};
  Lookup<Text, std::vector<std::uint32_t>> named;
  for (std::uint32_t i = 0; i < jobs.size(); ++i) named[Text(jobs[i].name)].push_back(i);
  std::uint64_t link_count = 0;
  std::vector<const NamedLink*> missing;
  for (const NamedLink& link : links) {
    const auto* const found = named.find(Text(link.after));
    if (found == nullptr) {
      missing.push_back(&link);
      continue;
    }
    link_count += found->size();
    if (link_count > kJobLinksMax) {
      return refuse(
          std::string(file) +
          ":1: too many jobs wait for each other; expected at most 20000000 dependencies");
    }
    std::vector<std::uint32_t>& after = jobs[link.job].after;
    after.insert(after.end(), found->begin(), found->end());
  }
  if (missing.empty()) return {};
  warnings.push_back(
      std::string(file) + ": dependencies on jobs that are not in the trace are ignored: " +
      std::to_string(missing.size()) + ", such as " + quote_input(jobs[missing[0]->job].name) +
      ", which depends on " + quote_input(missing[0]->after));
  return {};
}

bool has_links(std::span<const TraceJob> jobs) {
  return std::any_of(jobs.begin(), jobs.end(),
                     [](const TraceJob& job) { return !job.after.empty(); });
}

std::vector<std::vector<std::uint32_t>> workflows_of(std::span<const TraceJob> jobs) {
  boost::disjoint_sets_with_storage<> sets(jobs.size());
  for (std::size_t job = 0; job < jobs.size(); ++job) {
    for (const std::size_t other : jobs[job].after) sets.union_set(job, other);
  }
  std::vector<std::vector<std::uint32_t>> workflows;
  std::vector<std::size_t> workflow_of_set(jobs.size(), SIZE_MAX);
  for (std::size_t job = 0; job < jobs.size(); ++job) {
    std::size_t& workflow = workflow_of_set[sets.find_set(job)];
    if (workflow == SIZE_MAX) {
      workflow = workflows.size();
      workflows.emplace_back();
    }
    workflows[workflow].push_back(static_cast<std::uint32_t>(job));
  }
  return workflows;
}

}  // namespace meseta
