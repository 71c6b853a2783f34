#include "model/workload/job_chains.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "model/workload/census.hpp"

namespace meseta {

void JobChains::add(std::span<const TraceJob> jobs, std::span<const Selection> selections,
                    std::shared_ptr<const void> owner) {
  constexpr std::uint32_t kNone = UINT32_MAX;
  owners_.push_back(std::move(owner));
  std::vector<std::uint32_t> first_node(jobs.size(), kNone);
  for (const Selection& selection : selections) {
    auto node = static_cast<std::uint32_t>(progress_.size());
    members_[selection.framework].first = node;
    for (const std::uint32_t job : selection.which) {
      first_node[job] = std::min(first_node[job], node++);
      graph_.add(jobs[job]);
      progress_.push_back({.framework = selection.framework, .tasks = jobs[job].tasks});
    }
  }
  std::vector<std::uint32_t> node_of = first_node;
  for (const Selection& selection : selections) {
    Member& member = members_[selection.framework];
    std::uint32_t next = member.first;
    for (const std::uint32_t job : selection.which) node_of[job] = next++;
    for (std::uint32_t node = member.first; node < next; ++node) {
      const TraceJob& job = *graph_.nodes[node].job;
      for (const std::uint32_t other : job.after) {
        const std::uint32_t before = node_of[other];
        if (before == kNone) continue;
        graph_.nodes[before].dependents.push_back(node);
        ++progress_[node].awaited;
      }
      if (progress_[node].awaited == 0) member.released.emplace(job.submit, node);
    }
    for (const std::uint32_t job : selection.which) node_of[job] = first_node[job];
  }
}

void JobChains::poll(std::uint32_t framework, Duration now) {
  Member& member = members_.at(framework);
  for (const std::uint32_t node : member.unseen) release(node, now);
  member.unseen.clear();
}

std::optional<Duration> JobChains::next_submit(std::uint32_t framework) const {
  const Member& member = members_.at(framework);
  return member.released.empty() ? std::nullopt : std::optional(member.released.top().first);
}

std::uint32_t JobChains::take(std::uint32_t framework) {
  Member& member = members_.at(framework);
  const auto [at, node] = member.released.top();
  member.released.pop();
  progress_[node].submitted = at;
  return node - member.first;
}

Duration JobChains::submitted(std::uint32_t framework, std::uint32_t position) const {
  return *progress_[members_.at(framework).first + position].submitted;
}

bool JobChains::exhausted(std::uint32_t framework) const {
  const Member& member = members_.at(framework);
  return member.released.empty() && member.unseen.empty();
}

void JobChains::task_ended(std::uint32_t framework, std::uint32_t position, Duration now,
                           std::uint32_t tasks) {
  const std::uint32_t node = members_.at(framework).first + position;
  CHECK(progress_[node].tasks >= tasks);
  progress_[node].tasks -= tasks;
  if (progress_[node].tasks > 0) return;
  const Duration since = *progress_[node].submitted;
  now = std::max(now, since);  // The clock may have been set back.
  last_end_ = std::max(last_end_, now);
  JobGraph::Node& ended = graph_.nodes[node];
  ended.duration = std::min(ended.duration, now - since);
  for (const std::uint32_t next : ended.dependents) {
    if (--progress_[next].awaited > 0) continue;
    progress_[next].framework == framework ? release(next, now) : release_for_other(next);
  }
}

void JobChains::release(std::uint32_t node, Duration now) {
  const TraceJob& job = *graph_.nodes[node].job;
  Member& member = members_.at(progress_[node].framework);
  member.released.emplace(std::max(job.submit, now + job.think), node);
}

// Releases a job that belongs to another framework. That framework is marked as busy, so that the
// run does not end before the framework has called poll().
void JobChains::release_for_other(std::uint32_t node) {
  const std::uint32_t other = progress_[node].framework;
  const auto is_other = [&](const Census::Removal& removal) { return removal.framework == other; };
  if (std::any_of(census_.removals().begin(), census_.removals().end(), is_other)) return;
  std::vector<std::uint32_t>& unseen = members_.at(other).unseen;
  if (unseen.empty()) frameworks_to_wake_.push_back(other);
  unseen.push_back(node);
  census_.busy(other, true);
  census_.stuck(other, false);
}

}  // namespace meseta
