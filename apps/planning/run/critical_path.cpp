#include "planning/run/critical_path.hpp"

#include <algorithm>
#include <string>

#include "engine/resources/text_cursor.hpp"
#include "model/scenario/longest_chain.hpp"
#include "model/workload/job_chains.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kPathNamesMax = 20;

void warn_of_held_jobs(const JobChains& chains, Summary& summary) {
  const std::vector<JobGraph::Node>& nodes = chains.graph().nodes;
  std::uint64_t held = 0;
  const JobGraph::Node* cause = nullptr;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const JobChains::Progress& job = chains.progress()[i];
    if (job.awaited > 0) {
      ++held;
    } else if (cause == nullptr && job.tasks > 0 && !nodes[i].dependents.empty()) {
      cause = &nodes[i];
    }
  }
  if (cause == nullptr) return;
  summary.warnings.push_back(
      "jobs that were not submitted because a job they depend on did not end: " +
      std::to_string(held) + ", such as " + quote_input(nodes[cause->dependents[0]].job->name) +
      " after " + quote_input(cause->job->name));
}

void describe_chains(const JobChains& chains, Summary& summary) {
  const std::vector<JobGraph::Node>& nodes = chains.graph().nodes;
  const auto chain = longest_chain(chains.graph());
  if (!chain) return summary.warnings.push_back("no critical path: " + chain.error().message);
  if (nodes.empty()) return;
  CriticalPath& path = summary.critical_path;
  path.jobs = chain->nodes.size();
  for (std::size_t i = 0; i < std::min(chain->nodes.size(), kPathNamesMax); ++i) {
    path.names.push_back(nodes[chain->nodes[i]].job->name);
  }
  Duration first = chain->end;
  for (const JobGraph::Node& node : nodes) first = std::min(first, node.job->submit);
  path.length = chain->end - first;
  path.complete = std::all_of(chains.progress().begin(), chains.progress().end(),
                              [](const JobChains::Progress& job) { return job.tasks == 0; });
  path.makespan = std::max(path.complete ? chains.last_end() : summary.simulated, first) - first;
  warn_of_held_jobs(chains, summary);
}

}  // namespace

void fill_critical_path(const Census& census, Summary& summary) {
  for (const auto& [framework, book] : census.jobs()) {
    if (book.chains() != nullptr) return describe_chains(*book.chains(), summary);
  }
}

}  // namespace meseta::planning
